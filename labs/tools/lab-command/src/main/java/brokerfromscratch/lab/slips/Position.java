package brokerfromscratch.lab.slips;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Matches a project's members with ours, and works out from them how far along the guided way the reader is. */
final class Position {
    /** What is present outweighs this much that is missing. So pieces can be skipped, but a lucky match far ahead is ignored. */
    private static final int WEIGHT = 4;

    private final GuidedWay book;
    private final Map<String, Code> own = new LinkedHashMap<>();            // the members that we don't have
    private final Map<String, Code> shared = new LinkedHashMap<>();         // by our name
    private final Map<String, Integer> closest = new HashMap<>();           // the index of our most similar version
    private int reached = GuidedWay.START;

    Position(GuidedWay book, List<Outline> files) {
        this.book = book;
        files.forEach(this::add);
        book.history().keySet().forEach(this::match);
        for (int index = 0, score = 0, best = 0; index < book.pieces().size(); index++) {
            score += isPresent(index) ? WEIGHT : -1;
            if (score >= best && isPresent(index) || reached == index - 1 && isBegun(index)) {
                best = score;
                reached = index;
            }
        }
        book.history().keySet().stream().filter(member -> yours(member).isEmpty()).forEach(this::matchMisspelled);
    }

    /** A misspelled class is recognized by the name of its file. */
    private void add(Outline file) {
        var type = file.source().name().replace(".java", "");
        var isMisspelled = book.history().containsKey(type) && !file.members().containsKey(type);
        file.members().forEach((name, code) -> own.put(isMisspelled ? name.replaceFirst("[^.]*", type) : name, code));
    }

    private void match(String member) {
        own.keySet().stream().filter(name -> name.replace("'", "").equals(member.replace("'", "")))
            .min(Comparator.comparingInt(name -> distance(member, own.get(name), closestTo(member, own.get(name)).code())))
            .ifPresent(name -> shared.put(member, own.remove(name)));
        closest.put(member, closestTo(member, yours(member)).index());
    }

    /** Finds a member of the same class that differs only in its name: one token on each side. */
    private void matchMisspelled(String member) {
        var ours = ours(member).code();
        own.keySet().stream().filter(name -> name.startsWith(member.substring(0, member.lastIndexOf('.') + 1)))
            .filter(name -> !ours.isEmpty() && distance(member, own.get(name), ours) == 2).findFirst()
            .ifPresent(name -> shared.put(member, own.get(name)));
    }

    /** Whole statements count most, because the lines that two pieces add to a switch look alike. */
    private GuidedWay.Version closestTo(String member, Code code) {
        var versions = book.history().get(member);
        var distances = versions.stream().map(each -> each.code().matches(code) ? Integer.MIN_VALUE
            : distance(member, code, each.code()) - WEIGHT * code.sharedWith(each.code())).toList();
        return versions.get(distances.indexOf(Collections.min(distances)));
    }

    private int distance(String member, Code one, Code other) {
        return book.tasks().containsKey(member) ? signature(one).distanceTo(signature(other)) : one.distanceTo(other);
    }

    /** Returns only the signature if the member is a task. */
    Code compared(String member, Code code) {
        return isAnswer(member) || book.tasks().containsKey(member) && yours(member).isEmpty() ? signature(code) : code;
    }

    private static Code signature(Code method) {
        return method.isEmpty() ? method : method.statements().get(0);
    }

    /** True if the reader writes this method's body. A task can replace a given method, which is compared until then. */
    boolean isAnswer(String member) {
        var ours = ours(member);
        return book.tasks().containsKey(member) && !yours(member).isEmpty()
            && (ours.code().isEmpty() || book.pieces().get(ours.index()).isTask());
    }

    private boolean isPresent(int index) {
        return book.changedBy(index).stream().anyMatch(member -> closest.get(member) >= index);
    }

    /** True if the reader's code has moved toward this piece, or if the piece changes nothing that we compare. */
    private boolean isBegun(int index) {
        return book.changedBy(index).isEmpty() || book.changedBy(index).stream().anyMatch(member -> {
            var after = book.versionAt(member, index).code();
            var before = book.versionAt(member, index - 1).code();
            return book.pieces().get(index).isTask() ? !yours(member).isEmpty() && yours(member).distanceTo(before) > 0
                : distance(member, yours(member), after) < distance(member, before, after);
        });
    }

    /** Returns the index of the last piece that the reader has typed. */
    int reached() {
        return reached;
    }

    Code yours(String member) {
        return shared.getOrDefault(member, Code.NONE);
    }

    /** Returns the version that the reader should have. It may be ahead of the rest, if they took one of our files. */
    GuidedWay.Version ours(String member) {
        var expected = book.versionAt(member, reached);
        return expected.code().isEmpty() ? expected : book.versionAt(member, Math.max(reached, closest.get(member)));
    }

    boolean usesOwnMember(Code code) {
        return own.keySet().stream().anyMatch(name -> code.shape().contains(name.replaceAll(".*\\.|[()']", "")));
    }

    /** True if the project has most of our code up to here, and that is a good part of the project. */
    boolean followsBook() {
        var expected = 0;
        var same = 0;
        var typed = own.values().stream().mapToInt(Code::size).sum();
        for (var member : book.history().keySet()) {
            var ours = compared(member, book.versionAt(member, Math.max(reached, closest.get(member))).code());
            var yours = compared(member, yours(member));
            same += ours.sharedWith(yours);
            expected += ours.size();
            typed += yours.size();
        }
        return reached != GuidedWay.START && 2 * same > expected && 3 * same > typed;
    }
}

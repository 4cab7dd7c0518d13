package brokerfromscratch.lab.slips;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Matches a project's members with ours. For a reader who types the pieces, it also finds the last one that they have typed. */
final class Matching {
    /** What is present outweighs this much that is missing. So pieces can be skipped, but a lucky match far ahead is ignored. */
    private static final int WEIGHT = 4;

    private final GuidedWay book;
    private final Set<String> revised;
    private final Map<String, Code> own = new LinkedHashMap<>();            // the members that we don't have
    private final Map<String, Code> shared = new LinkedHashMap<>();         // by our name
    private final Map<String, Integer> closest = new HashMap<>();           // the index of our most similar version
    private int reached;

    /**
     * @param revised  the ids of the pieces that have changed since the project was begun
     * @param supplied the index of the last piece that {@code lab} has supplied; empty if the reader types them
     */
    Matching(GuidedWay book, List<Outline> files, Set<String> revised, Optional<Integer> supplied) {
        this.book = book;
        this.revised = revised;
        for (var file : files) {
            var type = ourNameOf(file, files);
            file.members().forEach((name, code) -> own.put(type == null ? name : inClass(type, name), code));
        }
        book.history().keySet().forEach(this::match);
        supplied.ifPresentOrElse(index -> reached = index, this::locate);
        book.history().keySet().stream().filter(member -> yours(member).isEmpty()).forEach(this::matchRenamed);
        supplied.ifPresentOrElse(index -> reached = index, this::locate);
    }

    private void locate() {
        reached = GuidedWay.START;
        for (int index = 0, score = 0, best = 0; index < book.pieces().size(); index++) {
            score += isPresent(index) ? WEIGHT : -1;
            if (score >= best && isPresent(index) || reached == index - 1 && isBegun(index)) {
                best = score;
                reached = index;
            }
        }
    }

    /** A renamed class is recognized by the name of its file, or else by the names of its members. Others get null. */
    private String ourNameOf(Outline file, List<Outline> files) {
        var members = file.members().keySet().stream().filter(name -> name.contains(".") && !name.contains("<init>")).toList();
        var fileName = file.source().name().replace(".java", "");
        return book.history().keySet().stream()
            .filter(type -> !type.contains(".") && files.stream().noneMatch(any -> any.members().containsKey(type)))
            .filter(type -> book.history().containsKey(fileName) ? type.equals(fileName) : members.size()
                < 2 * members.stream().filter(name -> book.history().containsKey(inClass(type, name))).count())
            .findFirst().orElse(null);
    }

    /** Of two equally good overloads, the newer one is ours, and the other is left over. */
    private void match(String member) {
        var closestFirst = Comparator.comparingInt((Code code) -> distance(member, code, closestTo(member, code).code()))
            .thenComparingInt(code -> -closestTo(member, code).index());
        own.keySet().stream().filter(name -> isOverload(name, member)).min(Comparator.comparing(own::get, closestFirst))
            .ifPresent(name -> shared.put(member, own.remove(name)));
        closest.put(member, evidenceOf(member));
    }

    /** A member that was typed before its revision may resemble any later version, so that proves nothing. */
    private int evidenceOf(String member) {
        var version = closestTo(member, yours(member));
        return version.code().matches(yours(member)) ? version.index() : book.editorsOf(member, version.index()).stream()
            .filter(piece -> revised.contains(piece.id())).findFirst().map(book.pieces()::indexOf).orElse(version.index());
    }

    /** Finds a member of the same class that differs in its name, and in little else. A method may be of the next piece. */
    private void matchRenamed(String member) {
        var ours = book.versionAt(member, member.endsWith("()") ? reached + 1 : reached).code();
        var tolerance = book.tasks().containsKey(member) ? 2 : Math.max(2, ours.size() / 4);
        own.keySet().stream().filter(name -> name.startsWith(member.substring(0, member.lastIndexOf('.') + 1)))
            .filter(name -> !ours.isEmpty() && distance(member, own.get(name), ours) <= tolerance).findFirst().ifPresent(name -> {
                shared.put(member, own.remove(name));
                closest.put(member, closestTo(member, yours(member)).index());
            });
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

    /** Returns only the name if the member is a task, because an answer may need other modifiers or types. */
    Code compared(String member, Code code) {
        if (!isAnswer(member) && !(book.tasks().containsKey(member) && yours(member).isEmpty())) {
            return code;
        }
        var open = signature(code).words().lastIndexOf("(");
        return open < 1 ? signature(code) : new Code(code.tokens().subList(open - 1, open));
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

    /** Returns the versions of a member that the reader has in addition: an old one, or the same one again. */
    List<Code> copiesOf(String member) {
        return own.keySet().stream().filter(name -> isOverload(name, member)).map(own::get)
            .filter(code -> closestTo(member, code).code().matches(code)).toList();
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

    private static boolean isOverload(String one, String other) {
        return one.replace("'", "").equals(other.replace("'", ""));
    }

    private static String inClass(String type, String member) {
        return member.replaceFirst("[^.]*", type);
    }
}

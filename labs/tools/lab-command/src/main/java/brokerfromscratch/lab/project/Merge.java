package brokerfromscratch.lab.project;

import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.pieces.Token;
import brokerfromscratch.lab.project.Part.Kind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Edits a reader's files, member by member, so that they have what distinguishes a new program from the one they were given.
 * A member in which their edit overlaps with ours is restored: it gets our code, and keeps only their comments and the lines
 * that serve their answers. The members that they have added stay in any case.
 */
final class Merge {
    private final ReaderProject project;
    private final Map<Part, Boolean> isWritten = new HashMap<>();           // by the method of a task in the new program
    private final Set<String> neededNames = new HashSet<>();
    private final Set<String> restored;
    private final Map<String, String> files;
    private final List<Place> overlaps = new ArrayList<>();

    /**
     * @param stubs    the tasks that get a stub if their method is added or written. The others get the new program's
     * @param written  the tasks whose method is replaced
     * @param restored where all given code is restored: paths of files, or a path followed by the signature of a member
     */
    Merge(ReaderProject project, Map<String, String> program, Collection<Piece> stubs, Collection<Piece> written,
            Set<String> restored) {
        this.project = project;
        this.restored = restored;
        files = new TreeMap<>(project.files());
        var touched = new TreeMap<>(program);
        project.given().forEach((path, file) -> {
            if (restored.stream().noneMatch(place -> place.startsWith(path)) && !project.syntaxErrors().containsKey(path)
                    && written.stream().noneMatch(task -> task.path().equals(path))) {
                touched.remove(path, file.source());
            }
        });
        stubs.forEach(task -> touched.computeIfPresent(task.path(), (path, text) -> task.task().withStubIn(text)));
        var next = PartScanner.partsIn(touched);
        Predicate<Piece> isTaskNow = task ->
            written.contains(task) || project.position().has(task) || project.method(task).isPresent();
        for (var task : project.tasks().stream().filter(isTaskNow).toList()) {
            project.ours().methodIn(next, task).ifPresent(method -> isWritten.put(method, written.contains(task)));
            project.neededBy(task).stream().filter(any -> !written.contains(task))
                .forEach(member -> neededNames.addAll(member.part().names()));
        }
        files.keySet().removeIf(path -> project.given().containsKey(path) && !program.containsKey(path));
        next.forEach((path, file) -> merge(path, file, restored.contains(path)));
    }

    private void merge(String path, Part next, boolean restores) {
        var theirs = project.parts().get(path);
        var base = project.given().get(path);
        if (theirs != null && base != null && !theirs.children().isEmpty()) {
            Optional.ofNullable(project.syntaxErrors().get(path)).ifPresent(overlaps::add);
            var file = new InFile(path, new FileEdit(theirs), restores);
            file.mergeChildren(theirs, base, next);
            files.put(path, file.edit.apply(base.imports(), next.imports(), restores));
            return;
        }
        // On Windows and macOS, their server.java is the same file as our Server.java.
        var replacesTheirFile = files.keySet().removeIf(path::equalsIgnoreCase);
        if (replacesTheirFile || base != null) {
            overlaps.add(new Place(path, 0, "is missing, or isn't the file that you were given"));
        }
        files.put(path, next.source());
    }

    Map<String, String> files() {
        return files;
    }

    List<Place> overlaps() {
        return overlaps;
    }

    private final class InFile {
        private final String path;
        private final FileEdit edit;
        private final boolean restores;

        InFile(String path, FileEdit edit, boolean restores) {
            this.path = path;
            this.edit = edit;
            this.restores = restores;
        }

        /** A new member follows the same member as in our file. A field also follows all fields that it may use. */
        void mergeChildren(Part theirs, Part base, Part next) {
            var toTheirs = Part.pair(base.children(), theirs.children());
            var toBase = Part.pair(next.children(), base.children());
            var extra = new ArrayList<>(theirs.children().stream().filter(each -> !toTheirs.containsValue(each)).toList());
            var offset = theirs.kind() == Kind.FILE ? theirs.end() : theirs.statements().get(0).end();
            var afterFields = 0;
            for (var ours : next.children()) {
                var old = toBase.get(ours);
                var mine = old != null ? toTheirs.get(old)
                    : extra.stream().filter(each -> each.signature().equals(ours.signature())).findFirst().orElse(null);
                extra.remove(mine);
                if (mine == null) {
                    add(ours, old, Math.max(offset, ours.kind() == Kind.FIELD ? afterFields : 0));
                } else {
                    mergeMember(mine, Objects.requireNonNullElse(old, ours), ours);
                    offset = mine.end();
                    afterFields = mine.kind() == Kind.FIELD ? Math.max(afterFields, offset) : afterFields;
                }
            }
            toTheirs.keySet().stream().filter(old -> !toBase.containsValue(old)).forEach(old -> remove(toTheirs.get(old), old));
            extra.stream().filter(each -> restores && project.wasGiven(path, each) && !neededNames.contains(each.name()))
                .forEach(leftOver -> remove(leftOver, leftOver));
        }

        private void add(Part ours, Part oldOrNull, int offset) {
            var isChanged = oldOrNull != null && !isWritten.containsKey(ours) && !oldOrNull.code().equals(ours.code());
            var wasUnreadable = !project.unreadable(path).isEmpty();
            if (isChanged && !wasUnreadable) {
                overlaps.add(new Place(path, 0, "no longer has " + ours.name()));
            }
            if (oldOrNull == null || isChanged || restores || wasUnreadable || isWritten.getOrDefault(ours, false)) {
                edit.replace(offset, offset, List.of(), ours.text());
            }
        }

        private void remove(Part mine, Part old) {
            if (!Statement.keysOf(mine.statements()).equals(Statement.keysOf(old.statements()))) {
                overlaps.add(Place.of(path, mine));
            }
            edit.replace(mine.start(), mine.end(), ownComments(mine.statements().subList(0, 1), ""), "");
        }

        private void mergeMember(Part mine, Part old, Part ours) {
            var isRestored = restores || restored.contains(path + ours.signature());
            var isGivenCode = !isWritten.containsKey(ours);
            var needsMerge = isRestored || !old.text().equals(ours.text());
            if (isWritten.getOrDefault(ours, false)) {
                edit.replace(mine.start(), mine.end(), ownComments(mine.statements().subList(0, 1), ours.text()), ours.text());
            } else if (isGivenCode && needsMerge) {
                var merge = new MemberMerge(mine.statements(), old.statements(), ours.statements(), this::isStale);
                merge.overlap().ifPresent(statement -> overlaps.add(Place.of(path, mine.source(), statement.firstCode())));
                apply(mine.statements(), isRestored || merge.overlap().isPresent() ? restore(mine, old, ours) : merge);
            }
            mergeChildren(mine, old, ours);
        }

        /** Our new comment replaces our old one. Our new layout only replaces a text that the reader hasn't touched. */
        private boolean isStale(Statement mine, Statement old, Statement fresh) {
            return mine.text().equals(old.text())
                || !Statement.wordingOf(old.comments()).equals(Statement.wordingOf(fresh.comments()));
        }

        /** Merges as if we had given the reader's version, so that all differences are undone. */
        private MemberMerge restore(Part mine, Part old, Part ours) {
            var theirs = mine.statements();
            var undone = new ArrayList<>(theirs);
            var paired = Arrays.stream(Statement.align(old.statements(), theirs)).filter(index -> index >= 0).toArray();
            for (int index = 1; index < paired.length; index++) {
                var added = theirs.subList(paired[index - 1] + 1, paired[index]);
                if (added.stream().anyMatch(each -> servesAnswer(each, mine))) {
                    undone.removeAll(added);
                }
            }
            MemberMerge.IsStale lacksComment = (statement, same, fresh) -> !Statement.wordingOf(fresh.comments()).equals(
                Statement.wordingOf(statement.comments().stream()
                    .filter(comment -> !project.ours().ownComments(path, statement).contains(comment)).toList()));
            var merge = new MemberMerge(theirs, undone, ours.statements(), lacksComment);
            return merge.overlap().isEmpty() ? merge : new MemberMerge(theirs, theirs, ours.statements(), lacksComment);
        }

        /** A constructor also keeps the lines that set the reader's other fields. */
        private boolean servesAnswer(Statement statement, Part member) {
            var fields = project.own().stream().filter(each -> member.isConstructor() && each.path().equals(path))
                .flatMap(each -> each.part().names().stream());
            var words = Token.wordsOf(statement.key().startsWith("}") ? Token.allIn(statement.key()) : statement.tokens());
            return Stream.concat(neededNames.stream(), fields).anyMatch(words::contains);
        }

        private void apply(List<Statement> theirs, MemberMerge merge) {
            for (var change : merge.changes()) {
                var replaced = theirs.subList(change.from(), change.to());
                var start = replaced.isEmpty() ? theirs.get(change.from() - 1).end() : replaced.get(0).start();
                var text = change.fresh().stream().map(Statement::text).collect(Collectors.joining());
                edit.replace(start, replaced.isEmpty() ? start : replaced.get(replaced.size() - 1).end(),
                    ownComments(replaced, text), text);
            }
        }

        private List<Token> ownComments(List<Statement> replaced, String newText) {
            return replaced.stream().flatMap(each -> project.ours().ownComments(path, each).stream())
                .filter(comment -> !newText.contains(comment.text())).toList();
        }
    }
}

package brokerfromscratch.lab.project;

import brokerfromscratch.lab.pieces.Token;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Finds the lines that a reader has written and that new files lack. It looks only at the result, not at how it was made. */
final class LostLines {
    private final ReaderProject project;
    private final Set<Part> skipped;
    private final Set<Place> lost = new TreeSet<>(Comparator.comparing(Place::path).thenComparing(Place::line));

    private LostLines(ReaderProject project, Map<String, String> files, Set<Part> skipped) {
        this.project = project;
        this.skipped = skipped;
        var changed = new TreeMap<>(project.files());
        changed.entrySet().removeAll(files.entrySet());
        var results = new TreeMap<>(files);
        results.keySet().retainAll(changed.keySet());
        var after = PartScanner.partsIn(results);
        for (var path : changed.keySet()) {
            var comments = Token.allIn(files.getOrDefault(path, "")).stream().filter(Token::isComment).toList();
            compare(path, project.parts().get(path), project.given().get(path), after.get(path), Statement.wordingOf(comments));
            var mayBeAnswer = project.tasks().stream()
                .anyMatch(task -> task.path().equals(path) && project.mayBeHiddenBySyntaxError(task));
            for (var statement : project.unreadable(path)) {
                add(path, changed.get(path), statement, mayBeAnswer || !project.ours().wasGiven(path, statement.key()), "");
            }
        }
    }

    /** @param skipped the members that are reported as a whole, or not lost for good */
    static List<Place> in(ReaderProject project, Map<String, String> files, Set<Part> skipped) {
        return List.copyOf(new LostLines(project, files, skipped).lost);
    }

    /** Returns all lines that the reader has written, apart from their answers. */
    static List<Place> ofAll(ReaderProject project) {
        var answers = project.tasks().stream().flatMap(task -> project.method(task).stream()).collect(Collectors.toSet());
        return in(project, Map.of(), answers);
    }

    /** Both {@code given} and {@code result} may be null. */
    private void compare(String path, Part theirs, Part given, Part result, String commentsLeft) {
        var givenKeys = new ArrayList<>(given == null ? List.of() : Statement.keysOf(given.statements()));
        var resultKeys = new ArrayList<>(result == null ? List.of() : Statement.keysOf(result.statements()));
        var isAnswer = project.tasks().stream().anyMatch(task -> project.method(task).orElse(null) == theirs);
        var mayHaveOtherVersion = isAnswer || project.isFromEarlierRelease();
        for (var statement : theirs.statements()) {
            var isGiven = givenKeys.remove(statement.key());                    // each counterpart counts only once
            var isKept = resultKeys.remove(statement.key());
            var wasOnceGiven = mayHaveOtherVersion && project.ours().wasGiven(path, statement.key());
            var isOurs = isGiven || wasOnceGiven || theirs.kind() == Part.Kind.FILE;
            add(path, theirs.source(), statement, !isKept && !isOurs, commentsLeft);
        }
        var toGiven = Part.pair(theirs.children(), given == null ? List.of() : given.children());
        var toResult = Part.pair(theirs.children(), result == null ? List.of() : result.children());
        theirs.children().stream().filter(child -> !skipped.contains(child))
            .forEach(child -> compare(path, child, toGiven.get(child), toResult.get(child), commentsLeft));
    }

    private void add(String path, String source, Statement statement, boolean isCodeLost, String commentsLeft) {
        if (isCodeLost && !statement.key().matches("(?s)}.*|[);]*")) {
            lost.add(Place.of(path, source, statement.firstCode()));
        }
        project.ours().ownComments(path, statement).stream()
            .filter(comment -> !commentsLeft.contains(Statement.wordingOf(List.of(comment))))
            .forEach(comment -> lost.add(Place.of(path, source, comment)));
    }
}

package brokerfromscratch.lab.answers;

import brokerfromscratch.lab.answers.Part.Kind;
import brokerfromscratch.lab.pieces.ParsedFile;
import brokerfromscratch.lab.pieces.Piece;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * All that the reader has changed in the code that they were given. Each change is an answer, an addition, a comment, or an
 * edit of given code. Only the edits can't be carried into the new program.
 */
final class Changes {
    /** @param replaced the places of the reader's project that the files lack, apart from answers */
    record Merged(Map<String, String> files, List<Place> replaced) {}

    private final ReaderProject project;
    private final Map<String, Part> given;
    private final Map<String, Part> target;
    private final Set<Part> answers = new HashSet<>();
    private final List<Addition> additions = new ArrayList<>();
    private final List<Place> edited = new ArrayList<>();
    private final List<TextEdit> comments = new ArrayList<>();

    /** @param program the new program, by path */
    Changes(ReaderProject project, Map<String, String> program) {
        this.project = project;
        given = PartScanner.partsOf(ParsedFile.of(project.given()));
        target = PartScanner.partsOf(ParsedFile.of(program));
        project.tasks().stream().filter(project::hasWorkIn).forEach(task -> answers.add(project.method(task).orElseThrow()));
        project.parts().forEach((path, file) -> {
            if (given.containsKey(path) || target.containsKey(path)) {
                compare(path, null, file, given.getOrDefault(path, target.get(path)), target.get(path));
            } else if (target.keySet().stream().anyMatch(path::equalsIgnoreCase)) {
                edit(path, file, file.firstCode());         // on Windows and macOS, the two would be the same file
            } else {
                additions.add(new Addition(path, null, file, null, 0));
            }
        });
    }

    /**
     * @param owner the innermost class or member around these parts
     * @param next  our part in the new program; null if it has none
     */
    private void compare(String path, Part owner, Part theirs, Part base, Part next) {
        var before = edited.size();
        if (!theirs.is(Kind.FILE) && !theirs.header().equals(base.header())) {
            edit(path, theirs, firstDifference(theirs, base));
        }
        compareComments(path, theirs, base, next);
        var isOwner = !theirs.is(Kind.BLOCK) && !theirs.is(Kind.STATEMENT);
        var isComplete = compareChildren(path, isOwner ? theirs : owner, theirs, base, next);
        if (!isComplete && theirs.is(Kind.BLOCK) && edited.size() == before) {
            edit(path, theirs, theirs.firstCode());
        }
    }

    /** Returns false if the reader has removed or reordered some of our parts. */
    private boolean compareChildren(String path, Part owner, Part theirs, Part base, Part next) {
        var toBase = Part.pair(theirs.children(), base.children());
        var nextChildren = next == null ? List.<Part>of() : next.children();
        var baseToNext = Part.pair(base.children(), nextChildren);
        // The reader may have typed a piece that our version of their file doesn't have yet.
        var typedAhead = Part.pair(theirs.children().stream().filter(child -> !toBase.containsKey(child)).toList(),
            nextChildren.stream().filter(child -> !baseToNext.containsValue(child)).toList());
        typedAhead.entrySet().removeIf(pair -> !pair.getKey().signature().equals(pair.getValue().signature()));
        var offset = next == null ? 0 : nextChildren.isEmpty() ? next.endOfChildren() : nextChildren.get(0).start();
        for (var child : theirs.children()) {
            var ours = toBase.getOrDefault(child, typedAhead.get(child));
            var counterpart = typedAhead.getOrDefault(child, baseToNext.get(ours));
            if (ours != null) {
                offset = counterpart == null ? afterNewParts(offset, nextChildren, baseToNext.values()) : counterpart.end();
            }
            if (answers.contains(child)) {
                continue;
            }
            if (ours != null) {
                compareUnlessTask(path, owner, child, ours, counterpart);
            } else if (next == null || toBase.size() < base.children().size() && mayRepeatOurs(child, path)) {
                edit(path, child, child.firstCode());
            } else {
                additions.add(new Addition(path, owner, child, next, offset));
            }
        }
        return theirs.children().stream().filter(toBase::containsKey).map(toBase::get).toList().equals(base.children());
    }

    /** Skips the parts that have taken the place of a removed one, because the reader's next line may depend on their work. */
    private static int afterNewParts(int offset, List<Part> parts, Collection<Part> old) {
        return parts.stream().filter(part -> part.end() > offset)
            .takeWhile(part -> !old.contains(part) && !part.firstCode().text().matches("return|throw"))
            .mapToInt(Part::end).max().orElse(offset);
    }

    /** The given files have stubs, so a task with our answer would look like an edit. Only its comments can be the reader's. */
    private void compareUnlessTask(String path, Part owner, Part theirs, Part base, Part next) {
        var task = project.tasks().stream().filter(each -> project.method(each).orElse(null) == theirs).findFirst();
        var isOurs = task.isPresent() && project.state(task.get()) == TaskState.OURS;
        compare(path, owner, theirs, isOurs ? project.ourMethod(task.get()) : base, next);
    }

    /** Where statements of ours are missing, a new one probably does their work, unless it sets a variable of the reader's. */
    private boolean mayRepeatOurs(Part part, String path) {
        var first = part.tokens().stream().filter(token -> !token.isComment() && !token.text().matches("this|\\.")).findFirst();
        return part.is(Kind.STATEMENT) && first.filter(token -> !given.getOrDefault(path, part).words().contains(token.text())
            && !part.code().matches("(this\\.)?\\w+\\(.*")).isEmpty();
    }

    /** A new comment is kept, but one that takes the place of ours is an edit. */
    private void compareComments(String path, Part theirs, Part base, Part next) {
        var isEdit = next == null || !commentsMissingIn(theirs, base).isEmpty();
        for (var comment : commentsMissingIn(base, theirs)) {
            if (next != null && !commentsMissingIn(next, theirs).contains(comment)) {
                continue;
            }
            if (isEdit) {
                edit(path, theirs, comment);
            } else {
                comments.add(TextEdit.ofComment(path, comment, theirs, next));
            }
        }
    }

    private static List<Token> commentsMissingIn(Part part, Part other) {
        var comments = other.ownTokens().stream().filter(Token::isComment).toList();
        var text = comments.isEmpty() ? "" : Token.withoutLayout(part.text());
        return comments.stream().filter(comment -> !text.contains(Token.withoutLayout(comment.text()))).toList();
    }

    private static Token firstDifference(Part theirs, Part base) {
        var ours = base.ownTokens().stream().filter(token -> !token.isComment()).iterator();
        return theirs.ownTokens().stream().filter(token -> !token.isComment())
            .filter(token -> !ours.hasNext() || !ours.next().text().equals(token.text())).findFirst().orElse(theirs.firstCode());
    }

    private void edit(String path, Part part, Token token) {
        edited.add(Place.of(path, part, token));
    }

    List<Addition> neededBy(List<Piece> tasks, boolean withUnused) {
        return Addition.neededBy(tasks.stream().map(task -> project.method(task).orElseThrow()).toList(), additions, withUnused);
    }

    /** Returns the new program with the reader's answers to these tasks. */
    Merged merge(List<Piece> tasks, boolean withUnused) {
        var files = new TreeMap<String, String>();
        var edits = new ArrayList<>(comments);
        var kept = neededBy(tasks, withUnused);
        for (var addition : kept) {
            if (addition.part().is(Kind.FILE)) {
                files.put(addition.path(), addition.part().source());
            } else {
                edits.add(TextEdit.of(addition, edits));
            }
        }
        tasks.forEach(task -> edits.add(TextEdit.ofAnswer(task.path(), project.method(task).orElseThrow(),
            project.methodIn(target, task))));
        target.forEach((path, file) -> files.put(path, TextEdit.apply(file.source(), project.parts().get(path),
            edits.stream().filter(edit -> edit.path().equals(path)).toList())));
        var replaced = new ArrayList<>(edited);
        additions.stream().filter(each -> !kept.contains(each)).forEach(each -> replaced.add(each.place()));
        return new Merged(files, replaced);
    }
}

package brokerfromscratch.lab.answers;

import brokerfromscratch.lab.pieces.JavaFile;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.pieces.Pieces;
import brokerfromscratch.lab.pieces.Task;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The version of each of our files that a project is based on. It is worked out from the code, because the reader may have typed
 * pieces, taken single files or restored a copy.
 */
final class GivenFiles {
    /** A version in the middle of a step must fit better by this many characters, so that one equal field doesn't decide. */
    private static final int HEAD_START = 40;

    private final Map<String, List<Piece>> pieces;                          // with stubs, by path
    private final Map<String, Integer> applied = new TreeMap<>();           // how many of them the project has, by path
    private final Map<String, String> codeOfLine = new HashMap<>();

    GivenFiles(Pieces all, Map<String, Part> project) {
        pieces = all.withStubs().all().stream().collect(Collectors.groupingBy(Piece::path));
        project.forEach((path, file) -> {
            if (pieces.containsKey(path)) {
                applied.put(path, bestFit(path, withoutAnswers(path, file)));
            }
        });
    }

    /** Returns our versions of the project's files. A file that only shares its name with one of ours is left out. */
    Map<String, String> texts() {
        var texts = new TreeMap<String, String>();
        applied.forEach((path, count) -> {
            if (!version(path, count).code().isEmpty()) {
                texts.put(path, version(path, count).text());
            }
        });
        return texts;
    }

    /** Returns true if the task's file has all pieces of the steps before the task. */
    boolean reaches(Piece task) {
        var count = applied.getOrDefault(task.path(), 0);
        return count > 0 && count >= pieces.get(task.path()).stream()
            .filter(piece -> piece.compareToStep(task.lab(), task.step()) < 0).count();
    }

    /** Returns true if the book prints this code before the task replaces it. */
    boolean isPrintedBefore(Piece task, String code) {
        return pieces.get(task.path()).stream().takeWhile(piece -> !piece.id().equals(task.id()))
            .anyMatch(piece -> piece.after().code().stream().map(this::codeOf).collect(Collectors.joining()).contains(code));
    }

    /** An answer says nothing about the version, because it may resemble any of our code, such as the method it replaced. */
    private String withoutAnswers(String path, Part file) {
        var names = pieces.get(path).stream().filter(Piece::isTask).map(task -> task.task().method()).toList();
        return file.children().stream().flatMap(type -> type.children().stream())
            .filter(member -> member.is(Part.Kind.METHOD) && names.contains(member.name()) && member.body() != member)
            .reduce(file.code(), (code, method) -> code.replace(method.code(), method.header() + "{}"),
                (first, second) -> second);
    }

    private int bestFit(String path, String code) {
        var all = pieces.get(path);
        var occurrences = new HashMap<String, Long>();
        var hasTask = all.stream().anyMatch(piece -> piece.isTask() && code.contains(piece.task().method() + "("));
        var replaced = all.stream().filter(Piece::isTask).flatMap(task -> task.removed().stream()).map(this::codeOf).toList();
        var best = 0;
        var bestScore = Long.MIN_VALUE;
        for (int count = hasTask ? 1 : 0; count <= all.size(); count++) {
            var score = score(version(path, count), replaced, code, occurrences) - (isUsualStop(all, count) ? 0 : HEAD_START);
            if (score > bestScore) {
                best = count;
                bestScore = score;
            }
        }
        return best;
    }

    private static boolean isUsualStop(List<Piece> all, int count) {
        return count == 0 || count == all.size() || all.get(count - 1).isTask()
            || all.get(count - 1).compareToStep(all.get(count).lab(), all.get(count).step()) < 0;
    }

    /** Counts the characters of our lines that the code has, minus those of the lines that it lacks. */
    private long score(JavaFile ours, List<String> ignored, String code, Map<String, Long> occurrences) {
        var seen = new HashMap<String, Integer>();
        var score = 0L;
        for (var line : ours.code().stream().map(this::codeOf)
                .filter(each -> each.length() > 2 && !ignored.contains(each)).toList()) {
            var theirs = occurrences.computeIfAbsent(line,
                any -> Pattern.compile(line, Pattern.LITERAL).matcher(code).results().count());
            score += seen.merge(line, 1, Integer::sum) <= theirs ? line.length() : -line.length();
        }
        return score;
    }

    private String codeOf(String line) {
        return codeOfLine.computeIfAbsent(line,
            any -> line.matches("\\s*/?\\*.*") || line.contains(Task.YOUR_TURN) ? "" : Token.codeOf(Token.allIn(line)));
    }

    private JavaFile version(String path, int count) {
        return count == 0 ? pieces.get(path).get(0).before() : pieces.get(path).get(count - 1).after();
    }
}

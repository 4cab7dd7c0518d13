package brokerfromscratch.lab.project;

import brokerfromscratch.lab.pieces.JavaFile;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.pieces.Token;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Where a project is: its step, and the version of each of our files that it is based on. Task by task, the record names the
 * step. At the other paces, readers type their way past the record, so the code decides. A file's version always follows from its
 * code, because an editor can save an old buffer.
 *
 * <p>Code is compared by its phrases of three tokens, so layout, order and a few edits hardly matter.
 */
public final class Position {
    private static final Set<String> ENDS = Set.of(";", "{", "}");          // of statements, and so of phrases

    private final Map<String, List<Piece>> pieces;                          // by path
    private final Set<String> found = new HashSet<>();                      // the project's phrases
    private final Map<String, Set<String>> ofVersion;
    private final Map<String, Set<String>> ofParagraph = new HashMap<>();
    private final Map<String, Integer> applied = new TreeMap<>();           // how many pieces each file has, by path
    private final Map<Set<String>, Integer> scores = new IdentityHashMap<>();
    private final List<Stop> steps;
    private final Stop stepOfCode;
    private final Stop step;
    private final boolean isRecorded;

    /**
     * @param files   texts by their path, without the bodies of answers, which may resemble any of our code
     * @param isBound true if the recorded step counts, whatever the code looks like
     */
    Position(OurCode ours, Map<String, String> files, ProjectRecord record, boolean isBound) {
        var all = ours.pieces().all();
        ofVersion = ours.phrases();
        pieces = all.stream().collect(Collectors.groupingBy(Piece::path));
        files.forEach((path, text) -> found.addAll(phrasesIn(path, text)));
        steps = Stream.concat(Stream.of(Stop.BEGINNING), all.stream().map(Stop::of)).distinct().toList();
        var recorded = Optional.ofNullable(record.step()).filter(stop -> stop.step() == 0 || steps.contains(stop));
        stepOfCode = closest(steps, recorded,
            stop -> pieces.keySet().stream().map(path -> phrasesOf(path, countAt(path, stop))).toList());
        step = isBound ? recorded.orElse(stepOfCode) : stepOfCode;
        isRecorded = step.equals(record.step());
        var newer = ours.changes().after(record.release());
        for (var path : pieces.keySet()) {
            var isStillToType = !isRecorded && !files.containsKey(path);
            applied.put(path, isStillToType ? 0 : countIn(path, newer));
        }
    }

    /** Returns how many pieces a file has. */
    private int countIn(String path, Set<String> newer) {
        var ofFile = pieces.get(path);
        var candidates = IntStream.rangeClosed(0, ofFile.size()).filter(each -> mayEndAfter(each, path, newer)).boxed().toList();
        int count = closest(candidates, Optional.of(countAt(path, step)), each -> List.of(phrasesOf(path, each)));
        if (lacksOnlyLaterAdditions(count, path, newer)) {
            return countAt(path, step);
        }
        return count > 0 && count < ofFile.size() && isUnseen(ofFile.get(count), ofFile.get(count - 1)) ? count + 1 : count;
    }

    /**
     * Returns true if a file lacks only pieces that a newer release has added, beginning in an earlier step. Other files may be
     * past their part of that addition, and this one wouldn't compile if it alone caught up.
     */
    private boolean lacksOnlyLaterAdditions(int count, String path, Set<String> newer) {
        if (!isRecorded || count >= countAt(path, step)) {
            return false;
        }
        var lacking = pieces.get(path).subList(count, countAt(path, step));
        return !Stop.of(lacking.getFirst()).equals(step) && lacking.stream().allMatch(piece -> newer.contains(piece.id()));
    }

    /** @param newer the ids of the pieces that were added or changed after the project's release */
    private boolean mayEndAfter(int count, String path, Set<String> newer) {
        if (!isRecorded || count >= countAt(path, step)) {
            return true;                            // somebody who types the pieces can be anywhere
        }
        if (steps.stream().anyMatch(stop -> countAt(path, stop) == count)) {
            return true;                            // an editor's old buffer
        }
        // The step may have grown since the project got it. Any other missing piece is the reader's edit.
        return pieces.get(path).subList(count, countAt(path, step)).stream().allMatch(piece -> newer.contains(piece.id()));
    }

    /** A task that replaces a printed method adds no phrase, so it counts as reached with the piece before it. */
    private static boolean isUnseen(Piece piece, Piece before) {
        return piece.isTask() && !piece.removed().isEmpty() && Stop.of(before).includes(piece);
    }

    /**
     * Prefers another candidate only if the project agrees with it in three quarters of what the two differ in.
     *
     * @param phrases returns those of a candidate, file by file
     */
    private <T> T closest(List<T> candidates, Optional<T> expected, Function<T, List<Set<String>>> phrases) {
        var all = candidates.stream().map(phrases).map(this::score).toList();
        var best = candidates.get(all.indexOf(Collections.max(all)));
        var ofBest = phrases.apply(best);
        var ofExpected = phrases.apply(expected.orElse(best));
        var differing = IntStream.range(0, ofBest.size()).mapToLong(file -> ofBest.get(file).size() + ofExpected.get(file).size()
            - 2 * ofBest.get(file).stream().filter(ofExpected.get(file)::contains).count()).sum();
        var isClear = score(ofBest) > 0 && differing > 0 && 2 * (score(ofBest) - score(ofExpected)) >= differing;
        return isClear ? best : expected.orElse(best);
    }

    /** Counts the phrases that the project has, minus those that it lacks. */
    private int score(List<Set<String>> files) {
        return files.stream().mapToInt(file -> scores.computeIfAbsent(file,
            any -> file.stream().mapToInt(phrase -> found.contains(phrase) ? 1 : -1).sum())).sum();
    }

    /** Leaves out our answers, and the printed code that a task replaces. */
    private Set<String> phrasesOf(String path, int count) {
        return ofVersion.computeIfAbsent(path + count, any -> {
            var text = String.join("\n", version(path, count).code());
            for (var task : pieces.get(path).stream().filter(Piece::isTask).toList()) {
                var header = String.join("\n", task.task().signature());
                text = text.replaceFirst("(?s)(" + Pattern.quote(header) + ").*?\n {4}}", "$1}");
            }
            var phrases = new HashSet<String>();
            for (var paragraph : text.split("\n\n")) {              // a piece changes few of them
                phrases.addAll(ofParagraph.computeIfAbsent(path + paragraph, unknown -> phrasesIn(path, paragraph)));
            }
            return phrases;
        });
    }

    private static Set<String> phrasesIn(String path, String text) {
        var words = Token.wordsOf(Token.allIn(text));
        return IntStream.range(2, words.size())
            .filter(last -> !ENDS.contains(words.get(last - 2)) && !ENDS.contains(words.get(last - 1)))
            .mapToObj(last -> path + words.get(last - 2) + words.get(last - 1) + words.get(last)).collect(Collectors.toSet());
    }

    private int countAt(String path, Stop stop) {
        return (int) pieces.get(path).stream().filter(stop::includes).count();
    }

    private JavaFile version(String path, int count) {
        return count == 0 ? pieces.get(path).get(0).before() : pieces.get(path).get(count - 1).after();
    }

    /** Returns the step that the project is at. For another design, that is the beginning. */
    public Stop step() {
        return step;
    }

    /** Returns another step if the code clearly fits that one better, and otherwise the same. */
    public Stop stepOfCode() {
        return stepOfCode;
    }

    /** Returns the paths of the files that have code of a later step. */
    public List<String> ahead() {
        return applied.keySet().stream().filter(path -> applied.get(path) > countAt(path, step)).toList();
    }

    /** Returns false if the step was worked out from the code. */
    public boolean isRecorded() {
        return isRecorded;
    }

    /** Returns the paths of the files that are from an earlier step than the project. */
    public List<String> behind() {
        return applied.keySet().stream().filter(path -> applied.get(path) < countAt(path, step)).toList();
    }

    /** Returns true if the project was given this piece, even if the reader has changed or removed it since. */
    public boolean has(Piece piece) {
        return pieces.get(piece.path()).indexOf(piece) < applied.get(piece.path());
    }

    /** Returns our program at a step, except that no file is older than the project's. */
    Map<String, String> programFrom(Stop stop) {
        var texts = new TreeMap<String, String>();
        applied.forEach((path, count) -> Optional.of(version(path, Math.max(count, countAt(path, stop))))
            .filter(file -> !file.code().isEmpty()).ifPresent(file -> texts.put(path, file.text())));
        return texts;
    }
}

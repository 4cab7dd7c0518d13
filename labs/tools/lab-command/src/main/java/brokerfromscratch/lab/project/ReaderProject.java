package brokerfromscratch.lab.project;

import brokerfromscratch.lab.pieces.ChangedPieces;
import brokerfromscratch.lab.pieces.ParsedFile;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.pieces.Token;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/** A reader's small broker: where it is, and which of its code they have written. */
public final class ReaderProject {
    /** A first experiment in {@code main} has at most this many statements. More are a design of the reader's own. */
    private static final int EXPERIMENT = 10;

    private final OurCode ours;
    private final Map<String, String> files;
    private final ProjectRecord record;
    private final boolean isBound;
    private final Map<String, SyntaxRepair> repairs = new TreeMap<>();      // of the files with a syntax error, by path
    private final Map<String, Part> parts;                                  // by path
    private final Position position;
    private final Map<String, Part> given;                                  // our versions of the files, by path
    private final Map<String, Part> methods = new HashMap<>();              // by the task's id, without the absent tasks
    private final List<OwnMember> own = new ArrayList<>();
    private final Map<Renaming, Place> renamed = new LinkedHashMap<>();

    /** @param files the Java files' texts, by their path below {@code src/main/java} */
    public ReaderProject(OurCode ours, Map<String, String> files, ProjectRecord record) {
        this(ours, files, record, false);
    }

    /** @param isBound true if the project is at its recorded step, whatever its code looks like */
    public ReaderProject(OurCode ours, Map<String, String> files, ProjectRecord record, boolean isBound) {
        this.isBound = isBound;
        this.ours = ours;
        this.files = files;
        this.record = record;
        var parsed = ParsedFile.of(files);
        parsed.replaceAll((path, file) -> file.errorLine() == 0 ? file
            : repairs.computeIfAbsent(path, any -> SyntaxRepair.of(file)).rest());
        parts = PartScanner.partsOf(parsed);
        position = new Position(ours, withoutAnswers(), record, isBound);
        given = PartScanner.partsIn(position.programFrom(Stop.BEGINNING));
        tasks().forEach(task -> find(task).ifPresent(method -> methods.put(task.id(), method)));
        parts.forEach((path, file) -> findOwn(path, file, given.containsKey(path) ? given.get(path).children() : List.of()));
    }

    private Map<String, String> withoutAnswers() {
        var texts = new TreeMap<>(files);
        tasks().forEach(task -> ours.methodIn(parts, task).ifPresent(method -> texts.compute(task.path(),
            (path, text) -> text.replace(method.text(), method.statements().get(0).text() + "}"))));
        return texts;
    }

    /** Before its step, a method with a task's name may be a helper, or the printed method that the task will replace. */
    private Optional<Part> find(Piece task) {
        var printed = codeOf(String.join("\n", task.removed()));
        var namesake = ours.methodIn(parts, task);
        if (position.has(task)) {
            return namesake.filter(method -> given(task) != null || !printed.equals(method.code()));
        }
        return namesake.filter(method -> printed.isEmpty() && method.signature().equals(ours.method(task).signature()));
    }

    private void findOwn(String path, Part parent, List<Part> givenChildren) {
        var toGiven = Part.pair(parent.children(), givenChildren);
        var missing = new ArrayList<>(givenChildren.stream().filter(each -> !toGiven.containsValue(each)).toList());
        for (var child : parent.children()) {
            if (toGiven.containsKey(child)) {
                findOwn(path, child, toGiven.get(child).children());
            } else if (!methods.containsValue(child)) {
                own.add(new OwnMember(path, parent.name(), child));
                missing.stream().filter(each -> each.shape().equals(child.shape()) && !wasGiven(path, child)).findFirst()
                    .filter(missing::remove).ifPresent(original -> renamed.put(
                        new Renaming(path, parent.name(), child.name(), original.name()), Place.of(path, child)));
            }
        }
    }

    /** Returns true for code of another step or release. */
    boolean wasGiven(String path, Part part) {
        return part.statements().stream().allMatch(each -> ours.wasGiven(path, each.key()))
            && part.children().stream().allMatch(child -> wasGiven(path, child));
    }

    // ---- the whole project ----

    public Position position() {
        return position;
    }

    public boolean isBound() {
        return isBound;
    }

    public ProjectRecord record() {
        return record;
    }

    public Map<String, String> files() {
        return files;
    }

    /** Returns true if a file is from an earlier step, or the reader has typed this step's pieces only up to a task. */
    public boolean isIncomplete() {
        var lacksTask = syntaxErrors().isEmpty() && tasks().stream()
            .anyMatch(task -> Stop.of(task).equals(position.step()) && state(task) == TaskState.ABSENT && given(task) == null);
        return lacksTask || !position.behind().isEmpty();
    }

    public boolean hasOtherDesign() {
        return position.step().equals(Stop.BEGINNING) && LostLines.ofAll(this).size() > EXPERIMENT;
    }

    /** Returns false if the project has nothing but code that {@code lab} gave. */
    public boolean hasOwnCode() {
        return tasks().stream().anyMatch(this::hasWorkIn) || hasCodeBesideAnswers();
    }

    public boolean hasCodeBesideAnswers() {
        return !LostLines.ofAll(this).isEmpty();
    }

    /** Returns true if no record says which release gave the project its code. */
    public boolean isFromUnknownRelease() {
        return record.release() == ChangedPieces.UNKNOWN_RELEASE;
    }

    boolean isFromEarlierRelease() {
        return record.release() < ours.changes().latest();
    }

    /** Returns the paths of the files that lack something which has changed in our code since the project's release. */
    public List<String> outdated() {
        var changed = ours.changes().possiblyAfter(record.release());
        return ours.pieces().all().stream().filter(piece -> changed.contains(piece.id()) && position.has(piece))
            .filter(piece -> parts.containsKey(piece.path())).filter(piece -> !piece.isTask() || state(piece) == TaskState.OURS)
            .filter(this::isMissing).map(Piece::path).distinct().toList();
    }

    /** Looks only for the lines of a piece that no later one has replaced. */
    private boolean isMissing(Piece piece) {
        var code = parts.get(piece.path()).code();
        var givenCode = given.get(piece.path()).code();
        return piece.added().stream().map(ReaderProject::codeOf)
            .anyMatch(line -> givenCode.contains(line) && !code.contains(line));
    }

    private static String codeOf(String text) {
        return String.join("", Token.wordsOf(Token.allIn(text)));
    }

    /** Returns the place of the first syntax error in each file that has one, by path. */
    public Map<String, Place> syntaxErrors() {
        var places = new TreeMap<String, Place>();
        repairs.forEach((path, repair) -> places.put(path, Place.of(path, files.get(path), repair.errorLine())));
        return places;
    }

    // ---- tasks ----

    public List<Piece> tasks() {
        return ours.pieces().tasks();
    }

    public TaskState state(Piece task) {
        var method = methods.get(task.id());
        if (method == null) {
            return TaskState.ABSENT;
        } else if (task.task().isOpenIn(method.text())) {
            return TaskState.OPEN;
        }
        return given(task) != Given.STUB && ours.wasGiven(task.path(), method.bodyKey()) ? TaskState.OURS : TaskState.READERS;
    }

    /** Returns true if a task has our answer of any release, apart from layout and comments, whoever put it there. */
    public boolean equalsOurAnswer(Piece task) {
        var method = methods.get(task.id());
        return method != null && state(task) != TaskState.OPEN && ours.wasGiven(task.path(), method.bodyKey());
    }

    /** Returns what {@code lab} gave for a task, or null if there is no record. */
    public Given given(Piece task) {
        return record.given().get(task.id());
    }

    /** Returns true if the reader has answered a task, or has written anything into its stub. */
    public boolean hasWorkIn(Piece task) {
        var method = methods.get(task.id());
        return switch (state(task)) {
            case READERS -> true;
            case OPEN -> !ours.wasGiven(task.path(), method.bodyKey())
                || method.body().stream().anyMatch(each -> !ours.ownComments(task.path(), each).isEmpty());
            case OURS, ABSENT -> false;
        };
    }

    /** Returns true if the method of a task should be there, but can't be found in a file that has a syntax error. */
    public boolean mayBeHiddenBySyntaxError(Piece task) {
        return repairs.containsKey(task.path()) && position.has(task) && state(task) == TaskState.ABSENT;
    }

    /** Returns true if the member that can't be parsed is the method of this task. */
    public boolean hasSyntaxErrorIn(Piece task) {
        return mayBeHiddenBySyntaxError(task) && unreadable(task.path()).stream().limit(1)
            .anyMatch(header -> Token.wordsOf(header.tokens()).contains(task.task().method()));
    }

    /** The same, unless another member may be among the unreadable lines, or another task of that file can't be found. */
    public boolean hasSyntaxErrorOnlyIn(Piece task) {
        var hidden = tasks().stream().filter(each -> each.path().equals(task.path()) && mayBeHiddenBySyntaxError(each));
        return hasSyntaxErrorIn(task) && hidden.count() == 1 && repairs.get(task.path()).dropsOnlyOneMethod();
    }

    /** Returns true if the reader's answer left the project when it went back. The record keeps only such later tasks. */
    public boolean isSetAside(Piece task) {
        return record.step() != null && !record.step().includes(task) && given(task) == Given.STUB
            && state(task) == TaskState.ABSENT;
    }

    /** Returns a hash of an answer and the reader's members that it needs. Layout and comments don't change it. */
    public String checksum(Piece task) {
        return checksum(task, neededBy(task));
    }

    /** The same if any word of the code could name any member. Converting saved verdicts needs this. */
    public String checksumByWords(Piece task) {
        return checksum(task, neededBy(task, OwnMember::hasNameAmongWordsOf));
    }

    private String checksum(Piece task, List<OwnMember> needed) {
        var helpers = needed.stream()
            .flatMap(each -> Stream.concat(Stream.of(each.part()), each.part().children().stream()))
            .flatMap(part -> Statement.keysOf(part.statements()).stream()).sorted().toList();
        return OurCode.hashOf(method(task).map(Part::bodyKey).orElse("absent") + helpers);
    }

    /** Returns the line on which the method of a task begins, or 0 if it is absent. */
    public int lineOf(Piece task) {
        return method(task).map(found -> Place.of(task.path(), found).line()).orElse(0);
    }

    /** Returns the files with a stub or our answer in each of these tasks. */
    public Map<String, String> with(Given what, List<Piece> tasks) {
        return new Merge(this, position.programFrom(Stop.BEGINNING), what == Given.STUB ? tasks : List.of(), tasks, Set.of())
            .files();
    }

    /** Returns the files with our answers in these tasks. Lines keep their numbers, so a stack trace fits the reader's file. */
    public Map<String, String> withOursOnSameLines(List<Piece> tasks) {
        var filled = with(with(Given.ANSWER, tasks), record);
        var texts = new TreeMap<>(filled.files);
        for (var task : tasks) {
            var answer = filled.method(task).orElseThrow();
            var lineBreaks = method(task).orElseThrow().text().replaceAll("[^\n]", "");
            texts.compute(task.path(), (_, text) -> text.replace(answer.text(), lineBreaks + answer.onOneLine()));
        }
        return texts;
    }

    // ---- for a merge ----

    OurCode ours() {
        return ours;
    }

    Optional<Part> method(Piece task) {
        return Optional.ofNullable(methods.get(task.id()));
    }

    /** Returns the files without the members that can't be parsed. */
    Map<String, Part> parts() {
        return parts;
    }

    Map<String, Part> given() {
        return given;
    }

    List<OwnMember> own() {
        return own;
    }

    List<OwnMember> neededBy(Piece task) {
        return neededBy(task, OwnMember::mayBeUsedBy);
    }

    private List<OwnMember> neededBy(Piece task, BiPredicate<OwnMember, OwnMember> isUsedBy) {
        return method(task).map(answer -> new OwnMember(task.path(), "", answer).needs(own, isUsedBy)).orElse(List.of());
    }

    /** Returns the members of ours that seem to have another name now, with the renamings that would undo that. */
    public Map<Renaming, Place> renamed() {
        return renamed;
    }

    /** Returns the statements of the member that can't be parsed, if the file has one. */
    List<Statement> unreadable(String path) {
        return repairs.containsKey(path) ? repairs.get(path).dropped() : List.of();
    }

    public ReaderProject with(Map<String, String> otherFiles, ProjectRecord otherRecord) {
        return new ReaderProject(ours, otherFiles, otherRecord, isBound);
    }
}

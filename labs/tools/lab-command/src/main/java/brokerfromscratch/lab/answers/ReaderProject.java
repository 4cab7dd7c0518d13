package brokerfromscratch.lab.answers;

import brokerfromscratch.lab.pieces.JavaFile;
import brokerfromscratch.lab.pieces.ParsedFile;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.pieces.Pieces;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A reader's small broker, and who has written each of its tasks. */
public final class ReaderProject {
    private final Pieces pieces;
    private final Map<String, String> files;
    private final Map<String, Given> record;
    private final Map<String, SyntaxRepair> repairs = new TreeMap<>();      // of the files with a syntax error, by path
    private final Map<String, Part> parts;                                  // by path
    private final GivenFiles given;
    private final Map<String, Part> ourMethods;                             // by the task's id
    private final Map<String, Part> methods = new HashMap<>();              // the same, without the absent tasks

    /**
     * @param files  texts by their path below {@code src/main/java}
     * @param record what {@code lab} gave for each task, by its id. It may be empty
     */
    public ReaderProject(Pieces pieces, Map<String, String> files, Map<String, Given> record) {
        this.pieces = pieces;
        this.files = files;
        this.record = record;
        var parsed = ParsedFile.of(files);
        parsed.replaceAll((path, file) -> file.errorLine() == 0 ? file
            : repairs.computeIfAbsent(path, any -> SyntaxRepair.of(file)).rest());
        parts = PartScanner.partsOf(parsed);
        given = new GivenFiles(pieces, parts);
        ourMethods = ourMethods(pieces);
        pieces.tasks().forEach(task -> find(task).ifPresent(method -> methods.put(task.id(), method)));
    }

    private static Map<String, Part> ourMethods(Pieces pieces) {
        var classes = new HashMap<String, String>();
        pieces.tasks().forEach(task -> classes.put(task.id(), "class Ours {\n" + String.join("\n", task.added()) + "\n}"));
        var methods = PartScanner.partsOf(ParsedFile.of(classes));
        methods.replaceAll((id, file) -> file.body().body());
        return methods;
    }

    /** Without a record, a method of this name may also be a helper, or the printed method that the task will replace. */
    private Optional<Part> find(Piece task) {
        var ours = ourMethods.get(task.id());
        var method = Optional.ofNullable(Part.pair(List.of(ours), membersOf(parts, task)).get(ours));
        if (record.containsKey(task.id())) {
            return method;
        } else if (task.removed().isEmpty()) {
            return method.filter(found -> given.reaches(task) || found.signature().equals(ours.signature()));
        }
        return method.filter(found -> given.reaches(task) && !given.isPrintedBefore(task, found.code()));
    }

    /** Returns the members of the class that has this task. */
    private static List<Part> membersOf(Map<String, Part> program, Piece task) {
        return Optional.ofNullable(program.get(task.path())).stream().flatMap(file -> file.children().stream())
            .filter(type -> task.file().equals(type.name() + ".java")).flatMap(type -> type.children().stream()).toList();
    }

    /** Returns the state of every task by its id, in the order of the book. */
    public Map<String, TaskState> states() {
        var states = new LinkedHashMap<String, TaskState>();
        pieces.tasks().forEach(task -> states.put(task.id(), state(task)));
        return states;
    }

    public TaskState state(Piece task) {
        var method = methods.get(task.id());
        if (method == null) {
            return TaskState.ABSENT;
        } else if (task.task().isOpenIn(method.text())) {
            return TaskState.OPEN;
        }
        var equalsOurs = method.body().code().equals(ourMethods.get(task.id()).body().code());
        return equalsOurs && record.get(task.id()) != Given.STUB ? TaskState.OURS : TaskState.READERS;
    }

    /** Returns true if the reader has answered a task, or has written anything into its stub. */
    public boolean hasWorkIn(Piece task) {
        var stub = Token.allIn("{" + task.task().stub().get(0) + "}");
        return state(task) == TaskState.READERS
            || state(task) == TaskState.OPEN && methods.get(task.id()).body().tokens().size() > stub.size();
    }

    /** Returns the line on which the method of a task begins, or 0 if it is absent. */
    public int lineOf(Piece task) {
        return method(task).map(found -> Place.of(task.path(), found, found.firstCode()).line()).orElse(0);
    }

    /** Returns the files with a stub in place of one method's body. The task must not be absent. */
    public Map<String, String> withStub(Piece task) {
        var body = methods.get(task.id()).body();
        var text = files.get(task.path());
        var changed = new TreeMap<>(files);
        changed.put(task.path(), text.substring(0, body.firstCode().start()) + "{\n" + task.task().stub().get(0) + "\n    }"
            + text.substring(body.end()));
        return changed;
    }

    /** Returns the files with our method in place of each of these tasks, none of which may be absent. */
    public Map<String, String> withOurAnswers(List<Piece> tasks) {
        var changed = new TreeMap<>(files);
        var fromEnd = tasks.stream().sorted(Comparator.comparing(task -> -methods.get(task.id()).end())).toList();
        for (var task : fromEnd) {
            var method = methods.get(task.id());
            changed.compute(task.path(), (path, text) -> text.substring(0, method.firstCode().start())
                + ourMethods.get(task.id()).text() + text.substring(method.end()));
        }
        tasks.forEach(task -> changed.compute(task.path(), (path, text) -> withImportsOf(task, text)));
        return changed;
    }

    /** An IDE removes the imports that a stub doesn't use. */
    private static String withImportsOf(Piece task, String text) {
        var missing = new JavaFile(task.after().importable(), task.added()).imports().stream()
            .filter(line -> !text.contains(line)).collect(Collectors.joining());
        return text.replaceFirst("(?m)^\\s*package\\s[^;]*;", "$0" + missing);
    }

    /** Returns the line of the first syntax error in each file that has one, by path. */
    public Map<String, Integer> syntaxErrors() {
        var lines = new TreeMap<String, Integer>();
        repairs.forEach((path, repair) -> lines.put(path, repair.errorLine()));
        return lines;
    }

    public Map<String, String> files() {
        return files;
    }

    /** Returns the places that had to be left out, because they can't be parsed. */
    List<Place> unreadable() {
        return repairs.entrySet().stream().map(each -> Place.of(each.getKey(), files.get(each.getKey()), each.getValue().line()))
            .toList();
    }

    Optional<Part> method(Piece task) {
        return Optional.ofNullable(methods.get(task.id()));
    }

    Part ourMethod(Piece task) {
        return ourMethods.get(task.id());
    }

    /** Returns the method of a task in another program. */
    Part methodIn(Map<String, Part> program, Piece task) {
        var ours = ourMethods.get(task.id());
        return Part.pair(List.of(ours), membersOf(program, task)).get(ours);
    }

    Map<String, Part> parts() {
        return parts;
    }

    Map<String, String> given() {
        return given.texts();
    }

    List<Piece> tasks() {
        return pieces.tasks();
    }

    ReaderProject with(Map<String, String> otherFiles) {
        return new ReaderProject(pieces, otherFiles, record);
    }
}

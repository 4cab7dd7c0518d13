package brokerfromscratch.lab.author;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.course.OwnBrokerLab;
import brokerfromscratch.lab.marks.OwnBrokerSource;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.pieces.Pieces;
import brokerfromscratch.lab.pieces.Task;
import brokerfromscratch.lab.rules.RulesReport;
import brokerfromscratch.lab.rules.RulesRun;
import brokerfromscratch.lab.rules.Verdict;
import brokerfromscratch.lab.rules.Verdict.Kind;
import brokerfromscratch.lab.steps.Mistake;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Proves the tasks of one of the labs 31 to 38 with the quick tests, at the end of their steps and in the finished broker.
 *
 * <p>In both places, our answer and the alternative must pass, the stub must be open, and each wrong answer must fail with its
 * message. Our answer must also pass while the step's later tasks are open, and at the end of every later lab. No test of the lab
 * may fail at an earlier step.
 */
final class TaskProofs {
    private static final int WRONG_ANSWERS = 2;

    private final OwnBrokerLab lab;
    private final int number;
    private final Catalogue catalogue;
    private final RulesRun tests;
    private final Path folder;
    /** The evidence against each sentence. */
    private final Map<String, List<String>> proofs = new LinkedHashMap<>();
    private Stage stage;                            // of the program that the tests have compiled

    /** The program at the end of a step. */
    private record Stage(int lab, int step, String name) {
        static final Stage FINISHED = new Stage(Integer.MAX_VALUE, 0, "in the finished broker");
    }

    /** @param folder for the programs' sources */
    TaskProofs(OwnBrokerLab lab, RulesRun tests, Path folder) {
        this.lab = lab;
        this.number = Integer.parseInt(lab.lab());
        this.catalogue = Catalogue.read(LabPlaces.of(lab));
        this.tests = tests;
        this.folder = folder;
    }

    List<Proof> prove() throws IOException {
        var tasks = lab.pieces().tasks().stream().filter(task -> task.lab() == number).toList();
        var steps = lab.file().steps().size();
        for (int step = 0; step <= steps; step++) {
            enter(new Stage(number, step, step == 0 ? "before step 1" : "after step " + step), step == steps);
            for (var task : lab.pieces().of(number, step).stream().filter(Piece::isTask).toList()) {
                proveAnswers(task);
            }
        }
        var earlier = lab.pieces().tasks().stream().filter(task -> task.lab() < number).toList();
        note("the tasks of earlier labs still pass their quick tests", tests.ofVariant(Map.of(), earlier),
            report -> report.verdicts().stream().allMatch(each -> each.kind() == Kind.PASSED || each.tests().isEmpty()));
        var finished = enter(Stage.FINISHED, true);
        for (var task : tasks) {
            proveAnswers(task);
        }
        proofs.put("each task has a quick test and at least " + WRONG_ANSWERS + " wrong answers", gaps(tasks, finished));
        return proofs.entrySet().stream().map(proof -> new Proof(proof.getKey(), proof.getValue())).toList();
    }

    /** Compiles a program, and runs all tests of this lab on it. */
    private RulesReport enter(Stage next, boolean isComplete) throws IOException {
        stage = next;
        var program = new OwnBrokerSource(lab.pieces().programAfter(stage.lab(), stage.step()));
        var result = tests.ofLab(program.writeTo(folder), number);
        note("our broker fails no quick test at any step, and passes all at the end", result,
            report -> report.verdicts().stream().flatMap(verdict -> verdict.tests().stream())
                .allMatch(test -> test.kind() == Kind.PASSED || !isComplete && test.kind() == Kind.CANNOT_RUN));
        return result;
    }

    private void proveAnswers(Piece task) throws IOException {
        var later = stage.equals(Stage.FINISHED) ? Map.<Piece, List<String>>of()
            : lab.pieces().of(number, task.step()).stream().filter(each -> each.isTask() && each.number() > task.number())
                .collect(Collectors.toMap(each -> each, each -> each.task().stub()));
        var sentence = task.name() + ": our answer and the alternative pass, and the stub is open";
        note(sentence, test(task, later), report -> report.of(task).kind() == Kind.PASSED);
        note(sentence, test(task, Map.of(task, task.task().alternative())), report -> report.of(task).kind() == Kind.PASSED);
        note(sentence, test(task, Map.of(task, task.task().stub())), report -> report.of(task).kind() == Kind.OPEN);
        for (var name : wrongAnswersTo(task)) {
            var mistake = catalogue.mistakes().get(name);
            var caught = "%s: %s is caught with \"%s\"".formatted(task.name(), name, mistake.message());
            try {
                note(caught, test(task, Map.of(task, bodyOf(mistake, task, name))), report -> fails(report.of(task), mistake));
            } catch (LabException e) {
                proofs.put(caught, List.of(e.getMessage()));
            }
        }
    }

    private List<String> wrongAnswersTo(Piece task) {
        return catalogue.mistakes().keySet().stream().filter(name -> task.name().equals(catalogue.mistakes().get(name).task()))
            .toList();
    }

    private List<String> bodyOf(Mistake mistake, Piece task, String name) {
        var yaml = catalogue.places().mistakes().resolve(name + ".yaml");
        var isChange = mistake.replace() != null && mistake.with() != null;
        if (mistake.message() == null || isChange == (mistake.body() != null)) {
            throw new LabException(yaml + ": it needs a `message`, and either a `body` or both `replace` and `with`");
        }
        var ours = String.join("\n", task.task().body()).stripIndent();
        return Task.bodyOf(isChange ? mistake.applyTo(ours, yaml) : mistake.body());
    }

    private static boolean fails(Verdict verdict, Mistake mistake) {
        return verdict.tests().stream()
            .anyMatch(test -> test.kind() == Kind.FAILED && String.join("\n", test.story()).contains(mistake.message()));
    }

    /** Tests one task in the current program, in which some tasks have other bodies. */
    private RulesReport test(Piece task, Map<Piece, List<String>> bodies) throws IOException {
        var files = bodies.keySet().stream().map(Piece::file).toList();
        var changed = new Pieces(Map.of(), lab.pieces().all().stream().filter(piece -> files.contains(piece.file())).toList())
            .withBodies(each -> bodies.entrySet().stream().filter(body -> body.getKey().id().equals(each.id())).findFirst()
                .map(Map.Entry::getValue).orElse(each.task().body()));
        return tests.ofVariant(changed.programAfter(stage.lab(), stage.step()), List.of(task));
    }

    private List<String> gaps(List<Piece> tasks, RulesReport finished) {
        var names = tasks.stream().map(Piece::name).toList();
        return Stream.of(catalogue.unreadable().stream(),
            tasks.stream().filter(task -> finished.of(task).tests().isEmpty())
                .map(task -> "no test has @Tag(\"" + task.id() + "\")"),
            tasks.stream().filter(task -> wrongAnswersTo(task).size() < WRONG_ANSWERS)
                .map(task -> "too few mistakes have `task: " + task.name() + "`"),
            catalogue.mistakes().entrySet().stream()
                .filter(each -> each.getValue().task() != null && !names.contains(each.getValue().task()))
                .map(each -> each.getKey() + ".yaml names no task of this lab")).flatMap(lines -> lines).toList();
    }

    /** Keeps only the first evidence against a sentence. */
    private void note(String sentence, RulesReport report, Predicate<RulesReport> holds) {
        var against = proofs.computeIfAbsent(sentence, any -> new ArrayList<>());
        if (against.isEmpty() && !(report.compiles() && holds.test(report))) {
            against.add(stage.name() + ", the tests report:");
            against.addAll(report.lines());
        }
    }
}

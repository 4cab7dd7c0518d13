package brokerfromscratch.lab.check;

import brokerfromscratch.lab.OperatingSystem;
import brokerfromscratch.lab.check.CheckJob.When;
import brokerfromscratch.lab.check.Problem.Kind;
import brokerfromscratch.lab.marks.LessonRegion;
import brokerfromscratch.lab.marks.MarkedLayer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javax.tools.Diagnostic;
import javax.tools.JavaFileObject;

/** Handles requests in the process of the learner's code: compiles, compares signatures, and runs the checks. */
final class CheckSession {
    private final LabClassPath classPath;
    private final Consumer<RunnerMessage> send;
    private final Compilation compilation = new Compilation();
    private final CheckInProgress inProgress;
    private Set<String> declared = Set.of();        // what other code can see of the learner's classes
    private List<UnrepeatableCode.Place> unrepeatable = List.of();
    private List<IdentityComparisons.Comparison> comparisons = List.of();
    private EqualsTrial equalsTrial = EqualsTrial.NONE;
    private List<LessonRegion> lessons = List.of();
    private Compiled compiledChecks;                // null if they must be compiled

    /** The checks are compiled again only if one of them has changed or is gone, or the learner's declarations have changed. */
    private record Compiled(Path classes, Snapshot source, Set<String> declared, Set<String> onDisk) {}

    CheckSession(LabClassPath classPath, Consumer<RunnerMessage> send, Runnable end) {
        this.classPath = classPath;
        this.send = send;
        this.inProgress = new CheckInProgress(send, end);
    }

    /** Reports problems that have nothing to do with the checks, for example a full disk. */
    void run(RunnerRequest request) {
        try {
            compileAndRun(request);
        } catch (IOException | UncheckedIOException e) {
            stop(new Problem(Kind.CANNOT_BEGIN, List.of(e.toString().replaceFirst("^.*UncheckedIOException: ", ""),
                "Does it exist, and can you read and write it? Is the disk full?")));
        }
        var isClean = !LiveThreads.hasBusyVirtualThread() && !LiveThreads.hasMonitorOnTrial();
        send.accept(new RunnerMessage.Over(true, RunnerHeap.hasRoom() && isClean));
    }

    private void stop(Problem problem) {
        send.accept(new RunnerMessage.Stopped(problem));
    }

    private void compileAndRun(RunnerRequest request) throws IOException {
        var classes = new LearnerClasses(Path.of(request.work()), request.lab());
        var checkClasses = classes.work().resolve("checks");
        var problem = request.sources() == null ? Optional.<Problem>empty() : compileAll(request, classes, checkClasses);
        if (problem.isPresent()) {
            stop(problem.get());
            return;
        }
        System.setProperty("lab.output", request.work());           // a check may keep something for the reader
        System.setProperty("lab.check", OperatingSystem.labCommand() + " check " + request.lab().lab());
        request.judge().announce(classes, classPath);
        if (request.seed() == null) {
            System.clearProperty("seed");
        } else {
            System.setProperty("seed", request.seed().toString());
        }
        try (var loaders = new RunLoaders(classes, checkClasses, classPath.with(request.judge().libraries()))) {
            Signatures.read(request.signatures()).requireFrom(classes.folders(Set.of()), loaders.without(Set.of()));
            runChecks(request, loaders, ChildLoader.classesIn(checkClasses));
        }
    }

    private Optional<Problem> compileAll(RunnerRequest request, LearnerClasses classes, Path checkClasses) throws IOException {
        var problem = request.judge().compile(this, request, classes);
        problem = problem.or(() -> compileChecks(request, classes, checkClasses));
        if (problem.isEmpty()) {
            listLessons(checkClasses);
        }
        return problem;
    }

    /** Random calls show what has reached the methods that the learner writes. They find this list in JShell, too. */
    private void listLessons(Path checkClasses) throws IOException {
        Files.write(checkClasses.resolve("lessons.txt"), lessons.stream().filter(lesson -> lesson.member() != null)
            .map(lesson -> lesson.step() + " " + lesson.file().replace(".java", "").replace('/', '.') + " "
                + lesson.member().replace("the constructor", "<init>")).toList());
    }

    /** The checks of labs 31 to 38 know no class of the learner, so these are not in the folders that they load. */
    Optional<Problem> compileProgram(List<Path> sources, RunnerRequest request, LearnerClasses classes) {
        lessons = List.of();
        declared = Set.of();
        unrepeatable = List.of();
        equalsTrial = EqualsTrial.NONE;
        compilation.compile(List.of(), List.of(), classes.folder());
        var errors = compilation.compile(sources, classPath.forOwnBroker(), classes.program());
        classes.separate(List.of());
        return problem(Kind.DOES_NOT_COMPILE, errors, request);
    }

    /** @param texts are compiled instead of the files with these names */
    Optional<Problem> compileExercise(List<Path> files, Map<Path, String> texts, RunnerRequest request, LearnerClasses classes) {
        lessons = List.of();
        var outcome = compilation.compile(files, texts, classPath.with(request.judge().libraries()).all(), classes.folder(),
            (task, elements) -> {
                declared = Declarations.of(task, elements);
                return Optional.empty();
            });
        classes.separate(List.of());
        return problem(Kind.DOES_NOT_COMPILE, outcome.errors(), request);
    }

    Optional<Problem> compileSources(RunnerRequest request, LearnerClasses classes) {
        var sources = Path.of(request.sources());
        var signatures = Signatures.read(request.signatures());
        var problem = signatures.inSources(sources, request.lab().lab(), shownFrom(request));
        if (problem.isPresent()) {
            return problem;
        }
        var outcome = compilation.compile(List.of(sources), Map.of(), classPath.forLayer(request.lab().lab()), classes.folder(),
            (task, elements) -> {
                declared = Declarations.of(task, elements);
                unrepeatable = UnrepeatableCode.in(task, elements);
                comparisons = IdentityComparisons.in(task, elements);
                return signatures.inDeclarations(task, shownFrom(request));
            });
        var result = outcome.problem().or(() -> problem(Kind.DOES_NOT_COMPILE, outcome.errors(), request));
        if (result.isEmpty()) {
            lessons = MarkedLayer.read(Path.of(request.finished()), request.lab(), source -> {}).regions();
            var separate = canReplaceOpenFiles(request, classes) ? lessons : List.<LessonRegion>of();
            classes.separate(separate);
            equalsTrial = new EqualsTrial(comparisons, compilation, sources, classPath.forLayer(request.lab().lab()), separate);
        }
        return result;
    }

    /** False if another file uses something that the learner has added to an open one: the finished file does not have it. */
    private boolean canReplaceOpenFiles(RunnerRequest request, LearnerClasses classes) {
        var sources = Path.of(request.sources());
        var withoutText = lessons.stream().filter(lesson -> request.replaced().contains(lesson.step()))
            .collect(Collectors.toMap(lesson -> sources.resolve(lesson.file()), lesson -> "", (one, other) -> one));
        return withoutText.isEmpty() || compilation.compile(List.of(sources), withoutText,
            classPath.forLayer(request.lab().lab()), classes.work().resolve("others")).isEmpty();
    }

    private Optional<Problem> compileChecks(RunnerRequest request, LearnerClasses classes, Path checkClasses) {
        var sources = sourcesOfChecks(Path.of(request.checks()));
        var source = Snapshot.of(sources);
        Supplier<Compiled> state = () -> new Compiled(checkClasses, source, declared, ChildLoader.classesIn(checkClasses));
        if (Files.isDirectory(checkClasses) && state.get().equals(compiledChecks)) {
            return Optional.empty();
        }
        compiledChecks = null;
        var libraries = new ArrayList<>(classes.folders(Set.of()));
        libraries.addAll(classPath.with(request.judge().libraries()).all());
        var errors = compilation.compile(sources, libraries, checkClasses);
        compiledChecks = errors.isEmpty() ? state.get() : null;
        return problem(Kind.CHECKS_DO_NOT_COMPILE, errors, request);
    }

    /** For the small broker, this leaves out the learner's own tests, and the quick tests, which run in another process. */
    private static List<Path> sourcesOfChecks(Path folder) {
        var ofOwnBroker = folder.resolve("ownbroker/checks");
        if (!Files.isDirectory(ofOwnBroker)) {
            return List.of(folder);
        }
        var quickTests = ofOwnBroker.resolve("rules");
        return MarkedLayer.sourceFiles(ofOwnBroker).stream().filter(file -> !file.startsWith(quickTests)).toList();
    }

    private static Optional<Problem> problem(Kind kind, List<Diagnostic<? extends JavaFileObject>> errors,
            RunnerRequest request) {
        return errors.isEmpty() ? Optional.empty() : Optional.of(CompileError.asProblem(kind, errors, shownFrom(request)));
    }

    /** Messages show files relative to this folder, the repository. */
    private static Path shownFrom(RunnerRequest request) {
        return Path.of(request.checks()).toAbsolutePath().normalize().resolve("../../../../..").normalize();
    }

    private void runChecks(RunnerRequest request, RunLoaders loaders, Set<String> checkNames) {
        var plan = CheckPlan.of(request, loaders.without(Set.of()), checkNames);
        send.accept(new RunnerMessage.Planned(plan.all()));
        var red = new HashSet<>(request.red());
        for (var checkClass : plan.classes()) {
            var mustWait = checkClass.isMoment() && request.moment() == When.AFTER_GREEN_CORE
                ? !Collections.disjoint(red, request.core()) : checkClass.isReview() && red.contains(checkClass.step());
            if (!mustWait && new ClassRun(checkClass, request, loaders, inProgress, equalsTrial, send).isRed(red, unrepeatable)
                    && !checkClass.isReview()) {
                red.add(checkClass.step());
                if (request.judge().untilRed()) {
                    break;
                }
            }
        }
    }
}

package brokerfromscratch.lab.rules;

import brokerfromscratch.lab.ChildProcess;
import brokerfromscratch.lab.NotJudged;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.check.Fingerprint;
import brokerfromscratch.lab.check.LabClassPath;
import brokerfromscratch.lab.check.Problem;
import brokerfromscratch.lab.check.RunFiles;
import brokerfromscratch.lab.check.RunnerMessage;
import brokerfromscratch.lab.check.RunnerProcess;
import brokerfromscratch.lab.check.Sandbox;
import brokerfromscratch.lab.check.TemporaryFiles;
import brokerfromscratch.lab.check.UnrepeatableCode.Place;
import brokerfromscratch.lab.rules.QuickTest.Result;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Compiles and runs quick tests in a {@link Runner}, and starts another one whenever a test has ended it. Not thread-safe. */
final class RulesProcess implements AutoCloseable {
    static final String LEFT_OUT = "... Your code printed or logged more than is shown here.";

    /** Only for a process that no longer responds: {@link RulesWatchdog} ends a slow test much earlier. */
    private static final long PATIENCE_MS = 120_000;
    private static final int PRINTED_LINES = 10;
    private static final int COLUMNS = 300;

    private final Repository repository;
    private final LabClassPath classPath;
    private final Path testSources;
    private final Path work;
    private final Sandbox sandbox;
    private RunnerProcess runner;                   // null until one is needed
    private List<Path> program = List.of();
    private RunFiles programFiles = new RunFiles();
    private List<Place> staticFields = List.of();

    RulesProcess(Repository repository, LabClassPath classPath, Path testSources, Path work, Sandbox sandbox) {
        this.repository = repository;
        this.classPath = classPath;
        this.testSources = testSources;
        this.work = work;
        this.sandbox = sandbox;
    }

    /** Returns the first error, if there is one. */
    Optional<Problem> compile(Path sources, List<Path> libraries, Path output) throws IOException {
        start();
        var answer = ask(new RulesRequest.Compile(sources.toAbsolutePath().toString(), ChildProcess.joined(libraries),
            output.toString(), repository.root().toString()), "it was not compiled");
        if (answer instanceof RunnerMessage.Stopped stopped) {
            runner.requireFairRun();
            return Optional.of(stopped.problem());
        }
        staticFields = ((RulesMessage.Compiled) answer).staticFields();
        return Optional.empty();
    }

    /** Returns the static fields that can change, in the sources that were compiled last. */
    List<Place> staticFields() {
        return staticFields;
    }

    /** Chooses the classes for the next tests, and returns all tests. */
    List<QuickTest> load(List<Path> classes) throws IOException {
        program = classes;
        programFiles = new RunFiles();
        classes.forEach(programFiles::addContentOf);
        start();
        return ((RulesMessage.Found) ask(new RulesRequest.LoadProgram(ChildProcess.joined(classes)), "JUnit did not start"))
            .tests();
    }

    /** True unless the last test has ended its process. */
    boolean isRunning() {
        return runner != null;
    }

    Result run(QuickTest test) throws IOException {
        var printed = new ArrayList<RulesMessage.Printed>();
        var tested = awaitEnd(test, printed);
        if (runner.seemsKilled()) {
            close();
            printed.clear();
            tested = awaitEnd(test, printed);
        }
        if (tested.result().ending() != QuickTest.Ending.SUCCESSFUL) {
            programFiles.requireIntact();
            runner.requireFairRun();
        }
        if (!tested.reusable()) {
            close();
        }
        var result = tested.result();
        var story = Stream.concat(result.story().stream(), shown(printed).stream());
        return new Result(result.ending(), story.map(RulesProcess::clipped).toList(), result.causes() + textOf(printed));
    }

    /** Returns the first lines of a test's output, and a note if there were more. */
    static List<String> shown(List<RulesMessage.Printed> printed) {
        var lines = textOf(printed).lines().map(line -> "printed: " + line).toList();
        var room = PRINTED_LINES + printed.stream().filter(RulesMessage.Printed::isLogLine).count();
        var fits = lines.size() <= room && printed.stream().noneMatch(RulesMessage.Printed::isCut);
        return fits ? lines : Stream.concat(lines.stream().limit(room), Stream.of(LEFT_OUT)).toList();
    }

    private static String textOf(List<RulesMessage.Printed> printed) {
        var all = new ByteArrayOutputStream();
        printed.forEach(part -> all.writeBytes(part.bytes()));
        return all.toString(StandardCharsets.UTF_8);
    }

    private RulesMessage.Tested awaitEnd(QuickTest test, List<RulesMessage.Printed> printed) throws IOException {
        if (!isRunning()) {
            load(program);
        }
        try {
            runner.ask(new RulesRequest.Run(test.id()));
            while (true) {
                var message = runner.next(PATIENCE_MS);
                if (message instanceof RulesMessage.Tested tested) {
                    return tested;
                }
                printed.add((RulesMessage.Printed) message);
            }
        } catch (IOException e) {
            return new RulesMessage.Tested(Result.failed(List.of("Your code ended the test's process (" + runner.lastWords()
                + ").", "Does it call System.exit or Runtime.halt, or run out of memory?")), false);
        }
    }

    private static String clipped(String line) {
        return line.length() <= COLUMNS ? line : line.substring(0, COLUMNS) + " ...";
    }

    private void start() throws IOException {
        if (isRunning() && !runner.isUsable()) {
            close();
        }
        if (!isRunning()) {
            runner = RunnerProcess.start(RulesSession.class, classPath, repository.plainCommandJar(), work, 0,
                sandbox.isOn() ? sandbox.writing(work).reading(List.of(testsFromOutside())) : sandbox);
            loadTests();
        }
    }

    private void loadTests() throws IOException {
        try {
            runner.next(PATIENCE_MS);               // it is ready
            var classes = compiledTests();
            List.of(testSources, classes).forEach(runner.files()::addContentOf);
            runner.ask(new RulesRequest.LoadTests(classes.toString()));
        } catch (IOException | NotJudged e) {
            close();                                // or the next run would use a process without tests
            throw e;
        }
    }

    /** All hand-ins share the compiled tests, so no sandbox may write them. */
    private Path testsFromOutside() throws IOException {
        if (!Files.isDirectory(placeOfTests())) {
            try (var ours = new RulesProcess(repository, classPath, testSources, work.resolveSibling("ours"), Sandbox.NONE)) {
                ours.start();
            }
        }
        return placeOfTests();
    }

    /** The tests know no class of the learner, so all runs share their classes until a test or a jar changes. */
    private Path placeOfTests() {
        var jars = classPath.thirdParty().stream().map(jar -> jar.getFileName().toString()).toList();
        return repository.root().toAbsolutePath().resolve("target/lab/quick-tests")
            .resolve(Fingerprint.of(testSources) + "-" + Integer.toHexString(jars.hashCode()));
    }

    private Path compiledTests() throws IOException {
        var classes = placeOfTests();
        if (Files.isDirectory(classes)) {
            return classes;
        }
        var cache = Files.createDirectories(classes.getParent());
        TemporaryFiles.deleteIn(cache);
        var fresh = Files.createTempDirectory(cache, "compiling");
        var problem = compile(testSources, classPath.thirdParty(), fresh);
        if (problem.isPresent()) {
            throw new NotJudged("the tests do not compile. Don't change them; `git diff` shows if one has changed.\n"
                + String.join("\n", problem.get().lines()));
        }
        try {
            return Files.move(fresh, classes, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            return fresh;                           // another command was faster, or a virus scanner has a file open
        }
    }

    private RunnerMessage ask(RulesRequest request, String late) {
        try {
            runner.ask(request);
            var answer = runner.next(PATIENCE_MS);
            while (answer instanceof RulesMessage.Printed) {       // from a thread that the last test has left behind
                answer = runner.next(PATIENCE_MS);
            }
            return answer;
        } catch (IOException e) {
            var failure = e instanceof SocketTimeoutException ? NotJudged.busy(late, PATIENCE_MS)
                : NotJudged.broken("the process of the tests exited (" + runner.lastWords() + ")");
            close();
            throw failure;
        }
    }

    @Override
    public void close() {
        if (isRunning()) {
            runner.close();
            runner = null;
        }
    }
}

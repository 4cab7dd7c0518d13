package brokerfromscratch.lab.rules;

import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.check.ChildLoader;
import brokerfromscratch.lab.check.Compilation;
import brokerfromscratch.lab.check.CompileError;
import brokerfromscratch.lab.check.LearnerStackTrace;
import brokerfromscratch.lab.check.Problem;
import brokerfromscratch.lab.check.Runner;
import brokerfromscratch.lab.check.RunnerHeap;
import brokerfromscratch.lab.check.RunnerMessage;
import brokerfromscratch.lab.check.UnrepeatableCode.Place;
import brokerfromscratch.lab.rules.QuickTest.Ending;
import brokerfromscratch.lab.rules.QuickTest.Result;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Handles requests in the process of the quick tests. Only their class {@code Report} knows JUnit. */
final class RulesSession {
    private static final int STORY_LINES = 60;
    private static final int CAUSES = 20;

    private final Consumer<RunnerMessage> send;
    private final Compilation compilation = new Compilation();
    private final RulesWatchdog watchdog;
    private CompletableFuture<Tests> tests;         // null until they are requested
    private URLClassLoader program;                 // the same
    private LearnerStackTrace learner;

    private record Tests(ClassLoader loader, List<QuickTest> all, Function<String, Map.Entry<String, Throwable>> runner) {
        @SuppressWarnings("unchecked")
        static Tests in(Path classes) {
            var loader = new URLClassLoader(Folders.urls(List.of(classes)), RulesSession.class.getClassLoader());
            Thread.currentThread().setContextClassLoader(loader);
            try {
                var report = loader.loadClass(RulesRun.PACKAGE + ".Report").getConstructor().newInstance();
                var all = ((Supplier<List<List<String>>>) report).get().stream()
                    .map(words -> new QuickTest(words.get(0), words.get(1), List.copyOf(words.subList(2, words.size()))));
                return new Tests(loader, all.toList(), (Function<String, Map.Entry<String, Throwable>>) report);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    private RulesSession(Consumer<RunnerMessage> send, Runnable end) {
        this.send = send;
        this.watchdog = new RulesWatchdog(send, end);
        LearnerLog.sendTo(watchdog::log);
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        var runner = Runner.connect(arguments);
        runner.serve(RulesRequest.class, new RulesSession(runner::send, runner::end)::run);
    }

    private void run(RulesRequest request) {
        if (request instanceof RulesRequest.Compile compile) {
            send.accept(compile(compile));
        } else if (request instanceof RulesRequest.LoadTests load) {
            tests = CompletableFuture.supplyAsync(() -> Tests.in(Path.of(load.classes())), task -> new Thread(task).start());
        } else if (request instanceof RulesRequest.LoadProgram load) {
            load(Runner.paths(load.classPath()));
            send.accept(new RulesMessage.Found(tests.join().all()));
        } else if (request instanceof RulesRequest.Run run) {
            test(run.id());
        }
    }

    private RunnerMessage compile(RulesRequest.Compile request) {
        var staticFields = new ArrayList<Place>();
        var errors = compilation.compile(Path.of(request.sources()), Runner.paths(request.classPath()), Path.of(request.output()),
            staticFields);
        return errors.isEmpty() ? new RulesMessage.Compiled(staticFields) : new RunnerMessage.Stopped(
            CompileError.asProblem(Problem.Kind.DOES_NOT_COMPILE, errors, Path.of(request.shownFrom())));
    }

    private void load(List<Path> classPath) {
        try {
            if (program != null) {
                program.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        program = new URLClassLoader(Folders.urls(classPath), tests.join().loader());
        learner = new LearnerStackTrace(
            classPath.stream().flatMap(folder -> ChildLoader.classesIn(folder).stream()).collect(Collectors.toSet()));
    }

    private void test(String id) {
        Thread.currentThread().setContextClassLoader(program);
        watchdog.begin(learner);
        Map.Entry<String, Throwable> ended;
        try {
            ended = tests.join().runner().apply(id);
        } catch (OutOfMemoryError e) {              // JUnit does not catch it
            ended = Map.entry(Ending.FAILED.name(), e);
        }
        watchdog.freeReserve();
        Thread.interrupted();
        var chain = Stream.iterate(ended.getValue(), Objects::nonNull, Throwable::getCause).limit(CAUSES).toList();
        var result = new Result(Ending.valueOf(ended.getKey()), chain.isEmpty() ? List.of() : storyOf(chain.get(0)),
            chain.toString());
        // A full heap, or a thread that keeps running, would fail the tests of other tasks.
        var isClean = chain.stream().noneMatch(OutOfMemoryError.class::isInstance) && learner.busyElsewhere().isEmpty();
        watchdog.finish(result, isClean && RunnerHeap.hasRoom());
    }

    private List<String> storyOf(Throwable failure) {
        var isExplained = failure.getMessage() != null
            && (failure instanceof AssertionError || failure.getClass().getName().startsWith("org.opentest4j."));
        var message = (isExplained ? failure.getMessage() : failure.toString()).lines().limit(STORY_LINES);
        return Stream.concat(message, learner.in(failure).stream().map(line -> "    at " + line)).toList();
    }
}

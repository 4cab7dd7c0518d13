package brokerfromscratch.lab.check;

import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.NotJudged;
import brokerfromscratch.lab.Repository;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Runs the ungraded JUnit tests of the guided way's Raft. They open no socket and save no result, so they run in this process,
 * which is faster than a check. Each run loads the learner's classes anew.
 */
public final class RulesRun implements AutoCloseable {
    public static final String OPTION = "--rules";
    public static final Set<String> LABS = Set.of("36", "37", "38");
    public static final String DOES_NOT_COMPILE = "Your code does not compile yet";
    private static final String PACKAGE = "ownbroker.checks.rules";

    private final Compilation compiler = new Compilation();
    private final Repository repository;
    private final LabClassPath classPath;
    private final Path work;
    private final URLClassLoader tests;

    /** @param job a check of any of these labs, for its folders */
    public RulesRun(Repository repository, CheckJob job) throws IOException {
        this.repository = repository;
        classPath = LabClassPath.of(repository);
        work = Files.createTempDirectory(Files.createDirectories(job.work()), "rules");
        var classes = work.resolve("tests");
        var errors = compiler.compile(List.of(job.checks().resolve(PACKAGE.replace('.', '/'))), classPath.thirdParty(), classes);
        tests = new URLClassLoader(Folders.urls(Stream.concat(Stream.of(classes), classPath.thirdParty().stream()).toList()),
            ClassLoader.getPlatformClassLoader());
        if (!errors.isEmpty()) {
            close();
            throw new NotJudged("the tests do not compile:\n" + String.join("\n", CompileError.show(errors, repository.root())));
        }
    }

    /** Tests the program in a source folder, reports line by line, and returns the exit code of {@code lab check}. */
    public int run(String lab, Path sources, Consumer<String> out) throws IOException {
        var classes = work.resolve("program");
        var errors = compiler.compile(List.of(sources), classPath.forOwnBroker(), classes);
        if (!errors.isEmpty()) {
            out.accept(DOES_NOT_COMPILE);
            CompileError.show(errors, repository.root()).forEach(line -> out.accept("  " + line));
            return 1;
        }
        var usual = Thread.currentThread().getContextClassLoader();
        try (var program = new URLClassLoader(Folders.urls(List.of(classes)), tests)) {
            Thread.currentThread().setContextClassLoader(program);
            return (int) tests.loadClass(PACKAGE + ".Report").getMethod("run", String.class, Consumer.class)
                .invoke(null, lab, out);
        } catch (ReflectiveOperationException e) {
            throw new LabException("the tests could not run: " + Objects.requireNonNullElse(e.getCause(), e), e);
        } finally {
            Thread.currentThread().setContextClassLoader(usual);
        }
    }

    @Override
    public void close() throws IOException {
        compiler.close();
        tests.close();
        Folders.deleteIfPossible(work);
    }
}

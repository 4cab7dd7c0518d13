package brokerfromscratch.lab.course;

import brokerfromscratch.lab.ChildProcess;
import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.check.Layers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A program that belongs to a lab, a chapter or the checks, and not to this command. It is compiled when it is started, and runs
 * in a separate process with the testkit.
 *
 * <p>The system property {@code lab.folder} names a folder for its files. {@code mini-broker.jar} is the finished broker, unless
 * the program was compiled with a layer that replaces a part of it.
 */
public final class LabProgram {
    /** A program may start a broker and clients, which write many lines. */
    private static final List<String> QUIET = List.of("-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
        "-Dorg.slf4j.simpleLogger.log.org.apache.kafka=off");

    private final String classPath;
    private final List<String> options = new ArrayList<>(QUIET);

    private LabProgram(List<Path> classPath) {
        this.classPath = ChildProcess.joined(classPath);
    }

    /**
     * Compiles a program.
     *
     * @param name    the folder for everything that is written: {@code target/lab/name}. It is emptied before
     * @param sources the folder with its sources, in which checks are ignored
     */
    public static LabProgram compile(Repository repository, String name, Path sources) throws IOException {
        repository.requireBrokerJar();
        var program = compile(repository, name, List.of(), sources);
        program.options.add("-Dmini-broker.jar=" + repository.brokerJar());
        return program;
    }

    /** The same with a layer that replaces the finished one. Its sources are deleted, so that a bug in it is not easy to find. */
    public static LabProgram withLayer(Path layer, Repository repository, String name, Path sources) throws IOException {
        var program = compile(repository, name, List.of(layer), sources);
        Folders.delete(layer);
        return program;
    }

    private static LabProgram compile(Repository repository, String name, List<Path> layers, Path sources) throws IOException {
        var folder = Folders.empty(repository.root().resolve("target/lab").resolve(name));
        var all = new ArrayList<>(layers);
        all.add(FaultyLayer.copy(sources, folder.resolve("program"),
            file -> !file.toString().endsWith("Check.java") && !file.toString().endsWith("Calls.java")));
        var program = new LabProgram(Layers.compile(repository, all, folder.resolve("classes")));
        program.options.add("-Dlab.folder=" + repository.show(folder));
        return program;
    }

    /** Adds an option of its JVM. */
    public LabProgram with(String option) {
        options.add(option);
        return this;
    }

    /** Runs it in this terminal. Returns its exit code. */
    public int run(String main, List<String> arguments) throws IOException, InterruptedException {
        return ChildProcess.run(command(main, arguments));
    }

    /** The same with a time limit. */
    public int run(String main, int seconds) throws IOException, InterruptedException {
        return ChildProcess.run(command(main, List.of()), seconds,
            "%s did not finish within %d s, so it was stopped".formatted(main, seconds));
    }

    /** Starts it. Its input and output are pipes; its errors appear in this terminal. */
    public Process start(String main, List<String> arguments) throws IOException {
        return new ProcessBuilder(command(main, arguments)).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    }

    private List<String> command(String main, List<String> arguments) {
        return ChildProcess.java(classPath, options, main, arguments);
    }
}

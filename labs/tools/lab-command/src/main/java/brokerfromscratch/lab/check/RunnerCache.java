package brokerfromscratch.lab.check;

import brokerfromscratch.brokers.machine.AotCache;
import brokerfromscratch.lab.ChildProcess;
import brokerfromscratch.lab.Repository;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** The {@link AotCache} of a {@link Runner}. It mostly holds the compiler and JUnit. */
public final class RunnerCache {
    private RunnerCache() {}

    static AotCache of(LabClassPath classPath, Path commandJar) {
        return new AotCache(commandJar.resolveSibling("runner.aot"),
            Stream.concat(classPath.thirdParty().stream(), Stream.of(commandJar)).toList());
    }

    public static boolean isCurrent(Repository repository) {
        return of(LabClassPath.of(repository), repository.plainCommandJar()).isCurrent();
    }

    /** Makes the cache unless it's current. The training run does this job. */
    public static void make(Repository repository, CheckJob job) throws IOException {
        var classPath = LabClassPath.of(repository);
        var request = Files.createDirectories(job.work()).resolve("request");
        try (var pauses = Pauses.fromNow(Pauses.WALL_CLOCK); var out = new ObjectOutputStream(Files.newOutputStream(request))) {
            out.writeObject(new JobProgress(job, CheckEngine.LIMIT_MS, new JobListener() {}, pauses).request());
        }
        of(classPath, repository.plainCommandJar()).make(RunnerProcess.java(job.work()),
            RunnerCache.class.getName(), ChildProcess.joined(classPath.ours()), request.toString());
    }

    /** The training run. A runner can't do it, because it's always killed, and a killed JVM saves no recording. */
    public static void main(String[] arguments) throws IOException, ClassNotFoundException {
        var classPath = new LabClassPath(Runner.paths(System.getProperty("java.class.path")), Runner.paths(arguments[0]));
        try (var request = new ObjectInputStream(Files.newInputStream(Path.of(arguments[1])))) {
            new CheckSession(classPath, _ -> {}, () -> System.exit(0)).run((RunnerRequest) request.readObject());
        }
        System.exit(0);
    }
}

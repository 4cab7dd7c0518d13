package brokerfromscratch.lab.main;

import brokerfromscratch.brokers.machine.BrokerCache;
import brokerfromscratch.brokers.machine.Processes;
import brokerfromscratch.lab.Build;
import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.Jdk;
import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.check.CheckJob;
import brokerfromscratch.lab.check.RunnerCache;
import brokerfromscratch.lab.course.Course;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Makes the AOT caches of the broker and the runner. That takes too long for the build, and a course that was
 * unpacked or moved has no build. So a process does it in the background after a command, while the learner reads the output.
 *
 * <p>For the tests, {@code mvn verify} makes the broker's cache itself.
 */
final class Caches {
    private static final String TRAINING_LAB = "02-segments";

    private Caches() {}

    /** Starts that process if a script has started this command, and a cache isn't current. It doesn't wait. */
    static void makeIfMissing() {
        if (!Boolean.getBoolean("lab.makes.caches") || !Jdk.hasCompiler()) {
            return;
        }
        var repository = Repository.ofThisCommand();
        var command = Processes.java("-Dlab.root=" + repository.root(), "-cp", repository.commandJar().toString(),
            Caches.class.getName());
        try {
            if (canTrain(repository) && !areCurrent(repository)) {
                new ProcessBuilder(command).directory(repository.root().toFile()).redirectErrorStream(true)
                    .redirectOutput(Redirect.DISCARD).start();
            }
        } catch (IOException | LabException _) {
            // commands only start more slowly; a jar may have been deleted while this one ran
        }
    }

    private static boolean canTrain(Repository repository) {
        return Files.isDirectory(repository.root().resolve("solutions/" + TRAINING_LAB + "/src"));
    }

    private static boolean areCurrent(Repository repository) {
        return BrokerCache.beside(repository.brokerJar()).isCurrent() && RunnerCache.isCurrent(repository);
    }

    public static void main(String[] arguments) throws IOException {
        var repository = Repository.ofThisCommand();
        try (var lock = Build.lockOfCaches(repository.root())) {
            if (lock.tryLock() != null) {
                BrokerCache.makeBeside(repository.brokerJar());
                RunnerCache.make(repository, trainingJob(repository));
                Folders.deleteIfPossible(work(repository));
            }
        }
    }

    private static CheckJob trainingJob(Repository repository) {
        var lab = Course.of(repository).lab(TRAINING_LAB);
        return lab.check().withSources(lab.finishedRoot()).withWork(work(repository)).withMoment(CheckJob.When.NEVER);
    }

    private static Path work(Repository repository) {
        return repository.root().resolve("target/lab/training");
    }
}

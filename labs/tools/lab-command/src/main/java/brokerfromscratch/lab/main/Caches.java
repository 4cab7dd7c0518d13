package brokerfromscratch.lab.main;

import brokerfromscratch.brokers.machine.BrokerCache;
import brokerfromscratch.brokers.machine.Processes;
import brokerfromscratch.lab.Build;
import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.Jdk;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.check.CheckEngine;
import brokerfromscratch.lab.check.CheckJob;
import brokerfromscratch.lab.check.RunnerCache;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.marks.SourceLimits;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/**
 * Makes the AOT caches of the broker, the runner and this command. That takes too long for the build, and a course that was
 * unpacked or moved has no build. So a process does it in the background after a command, while the learner reads the output.
 *
 * <p>For the tests, {@code mvn verify} makes the broker's cache itself.
 */
final class Caches {
    private static final String TRAINING_LAB = "02-segments";

    private Caches() {}

    /** Starts that process if the script has found no cache for this command. It doesn't wait. */
    static void makeIfMissing() {
        if (!Boolean.getBoolean("lab.uncached") || !Jdk.hasCompiler()) {
            return;
        }
        var repository = Repository.ofThisCommand();
        if (repository.commandCache().isCurrent() || !Files.isDirectory(repository.root().resolve("solutions/" + TRAINING_LAB))) {
            return;
        }
        var command = java(repository);
        command.addAll(List.of("-cp", repository.commandJar().toString(), Caches.class.getName()));
        try {
            new ProcessBuilder(command).directory(repository.root().toFile()).redirectErrorStream(true)
                .redirectOutput(Redirect.DISCARD).start();
        } catch (IOException _) {
            // commands only start more slowly
        }
    }

    /** The cache of this command comes last, because it stands for all three in {@link #makeIfMissing}. */
    public static void main(String[] arguments) throws IOException {
        var repository = Repository.ofThisCommand();
        try (var lock = Build.lockOfCaches(repository.root())) {
            if (lock.tryLock() != null) {
                BrokerCache.makeBeside(repository.brokerJar());
                RunnerCache.make(repository, trainingJob(repository));
                repository.commandCache().make(java(repository), Training.class.getName());
                Folders.deleteIfPossible(work(repository));
            }
        }
    }

    private static List<String> java(Repository repository) {
        return Processes.java("-Dlab.root=" + repository.root());
    }

    private static CheckJob trainingJob(Repository repository) {
        var lab = Course.of(repository).lab(TRAINING_LAB);
        return lab.check().withSources(lab.finishedRoot()).withWork(work(repository)).withMoment(CheckJob.When.NEVER);
    }

    private static Path work(Repository repository) {
        return repository.root().resolve("target/lab/training");
    }

    /** Does what most commands do. It runs no real command, because those may change the learner's progress. */
    static final class Training {
        private Training() {}

        public static void main(String[] arguments) throws IOException {
            var repository = Repository.ofThisCommand();
            Lab.commandLine().parseArgs("check", TRAINING_LAB);
            Lab.commandLine().getUsageMessage();
            Course.of(repository).ownBrokerLabs().forEach(CourseLab::file);
            var job = trainingJob(repository);
            SourceLimits.require(job.sources());
            try (var engine = CheckEngine.open(repository, job.work().resolve("engine"))) {
                engine.check(job.withWork(job.work().resolve("job")).withOnly(Set.of("nothing")));
            }
            System.exit(0);
        }
    }
}

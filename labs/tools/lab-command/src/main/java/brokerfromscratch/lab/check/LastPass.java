package brokerfromscratch.lab.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import brokerfromscratch.lab.Repository;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Remembers the small broker's last run if it has passed, so that the next one needn't repeat it. Create it before the job
 * runs. Its file is disposable: if that is missing or damaged, the checks just run again.
 */
public final class LastPass {
    private static final ObjectMapper JSON = new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    private final CheckJob job;
    private final List<Path> jars;
    private final Path file;
    private final String sources;
    private final String fingerprint;

    private record Saved(String fingerprint, List<CheckResult> checks, double seconds) {}

    LastPass(CheckJob job, List<Path> jars) {
        this.job = job;
        this.jars = jars;
        file = job.work().resolve("last-pass.json");
        sources = Fingerprint.of(job.sources());
        fingerprint = fingerprintWith(sources);
    }

    public static LastPass of(CheckJob job, Repository repository) {
        var jars = Stream.concat(LabClassPath.of(repository).all().stream(), Stream.of(repository.plainCommandJar()));
        return new LastPass(job, jars.toList());
    }

    /** Returns the job's result if all its checks have passed with the same sources, checks and jars. */
    public Optional<LabReport> report() {
        return saved().filter(this::passes);
    }

    /** Returns the lab's own checks, without the story that the learner has read, if only the earlier labs' are left to run. */
    public List<CheckResult> withoutEarlierLabs() {
        return saved().filter(report -> report.isCoreGreen() && report.isOwnMomentGreen() && !report.isMomentGreen()).stream()
            .flatMap(report -> report.withoutStory().checks().stream()).filter(CheckResult::passed).toList();
    }

    private Optional<LabReport> saved() {
        try {
            return Optional.ofNullable(JSON.readValue(file.toFile(), Saved.class))
                .filter(saved -> fingerprint.equals(saved.fingerprint()))
                .map(saved -> new LabReport(job.lab(), job.judge(), null, saved.checks(), saved.seconds(), sources));
        } catch (IOException missingOrDamaged) {
            return Optional.empty();
        }
    }

    /** Saves a pass, unless it's already known. A failure deletes the last pass, which may have been luck. */
    public void note(LabReport report) {
        if (!ResultsFile.isFor(report)) {
            return;
        }
        try {
            if (!passes(report)) {
                Files.deleteIfExists(file);
            } else if (job.seed() == null && isCurrent(report) && report().isEmpty()) {
                JSON.writeValue(file.toFile(), new Saved(fingerprint, report.checks(), report.seconds()));
            }
        } catch (IOException e) {
            // the verdict stands without this file
        }
    }

    private boolean passes(LabReport report) {
        var wanted = report.checks().stream().filter(job::wants).toList();
        return !wanted.isEmpty() && wanted.stream().allMatch(CheckResult::passed);
    }

    private boolean isCurrent(LabReport report) {
        return !sources.equals(Fingerprint.UNKNOWN) && sources.equals(report.sources())
            && fingerprint.equals(fingerprintWith(Fingerprint.of(job.sources())));
    }

    /** Jars and resources count by their size and time, because reading them would take too long. */
    private String fingerprintWith(String ofSources) {
        var stamps = Snapshot.of(Stream.concat(jars.stream(), Stream.of(job.sources().resolveSibling("resources"))).toList());
        var parts = List.of(job.lab().lab(), ofSources, Fingerprint.of(job.checks()), stamps.files(), Runtime.version());
        return UUID.nameUUIDFromBytes(parts.toString().getBytes(UTF_8)).toString();
    }
}

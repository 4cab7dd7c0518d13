package brokerfromscratch.lab.check;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Reads {@code results.json}, so that a run with the earlier labs can continue one that has just passed without them. */
public final class LastRun {
    private LastRun() {}

    /** Returns the results of the lab's own checks if the last run was such a one, on the same sources. Otherwise it is empty. */
    public static List<CheckResult> passedAlone(CheckJob job) {
        try {
            var results = new ObjectMapper().readTree(job.work().resolve(ResultsFile.NAME).toFile());
            // The learner has just read what they printed.
            var checks = checksIn(results).stream().map(check -> check.printing(List.of(), 0)).toList();
            return isAbout(results, job) && leavesOnlyEarlierLabs(checks) ? checks.stream().filter(CheckResult::passed).toList()
                : List.of();
        } catch (IOException | IllegalArgumentException missingOrDamaged) {
            return List.of();
        }
    }

    private static boolean isAbout(JsonNode results, CheckJob job) {
        var sources = results.path("sources").asText();
        return results.path("lab").asText().equals(job.lab().lab()) && !sources.equals(Fingerprint.UNKNOWN)
            && sources.equals(Fingerprint.of(job.sources()));
    }

    private static boolean leavesOnlyEarlierLabs(List<CheckResult> checks) {
        return checks.stream().anyMatch(CheckResult::isOfEarlierLab)
            && checks.stream().allMatch(check -> check.status() == (check.isOfEarlierLab() ? Status.NOT_RUN : Status.PASSED));
    }

    /** Reads what {@link ResultsFile#content} has written, except for the details of failures. */
    static List<CheckResult> checksIn(JsonNode results) {
        var checks = new ArrayList<CheckResult>();
        results.path("steps").forEach(step -> checks.addAll(checksOf(step)));
        checks.addAll(checksOf(results.path("moment")));
        return checks;
    }

    private static List<CheckResult> checksOf(JsonNode group) {
        var checks = new ArrayList<CheckResult>();
        group.path("checks").forEach(check -> checks.add(resultOf(check, group.path("step").asInt())));
        return checks;
    }

    private static CheckResult resultOf(JsonNode check, int step) {
        var name = check.path("check").asText();
        var planned = CheckResult.planned(name.replaceFirst("\\..*", ""), name.replaceFirst(".*\\.", ""),
            check.path("title").asText(), check.path("must").asText(), false, step, step == 0);
        var status = Status.valueOf(check.path("status").asText().toUpperCase(Locale.ROOT));
        var output = new ArrayList<String>();
        check.path("output").forEach(line -> output.add(line.asText()));
        return planned.ended(status, check.path("message").asText()).lasting(check.path("seconds").asDouble())
            .printing(output, check.path("unshown").asLong());
    }
}

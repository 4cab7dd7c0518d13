package brokerfromscratch.lab.check;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.NotJudged;
import brokerfromscratch.lab.RecordFile;
import brokerfromscratch.lab.steps.LabFile;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Writes {@code results.json}, which is for programs. RESULTS.md in labs/tools/lab-command describes it. */
public final class ResultsFile {
    private static final int SCHEMA = 1;
    private static final String NAME = "results.json";

    private ResultsFile() {}

    /** Deletes the results of an earlier run, so that nobody takes them for those of this one. */
    public static void delete(Path folder) {
        try {
            RecordFile.delete(folder.resolve(NAME));
        } catch (LabException refusal) {
            throw new NotJudged(refusal.getMessage(), refusal);
        } catch (IOException e) {
            throw new NotJudged("the results of an earlier run cannot be deleted: " + e, e);
        }
    }

    /** Replaces the file in one step. Writes nothing if the checks could not begin, because the folder may be the problem. */
    public static void write(LabReport report, Path folder) {
        write(report, List.of(), folder);
    }

    /** The same after quick tests, of which these have failed. */
    public static void write(LabReport report, List<String> failedQuickTests, Path folder) {
        if (!isFor(report)) {
            return;
        }
        try {
            var json = JsonMapper.builder().enable(SerializationFeature.INDENT_OUTPUT).build();
            var content = content(report);
            if (!failedQuickTests.isEmpty()) {
                content.putAll(object("coreGreen", false, "failedQuickTests", failedQuickTests));
            }
            RecordFile.replace(folder.resolve(NAME), json.writeValueAsBytes(content));
        } catch (LabException refusal) {
            throw new NotJudged(refusal.getMessage(), refusal);
        } catch (IOException e) {
            throw new NotJudged("the results cannot be written to " + folder + ": " + e, e);
        }
    }

    /** False if no check could run, for a reason that is not in the learner's code. */
    public static boolean isFor(LabReport report) {
        return report.problem() == null || report.problem().kind() != Problem.Kind.CANNOT_BEGIN;
    }

    /** Returns the object that the file contains. */
    public static Map<String, Object> content(LabReport report) {
        var problem = report.problem();
        var requirements = report.checks().stream().filter(check -> !check.isReview()).toList();
        return object("schema", SCHEMA, "lab", report.lab().lab(), "name", report.lab().name(), "sources", report.sources(),
            "problem", problem == null ? null : object("kind", word(problem.kind()), "lines", problem.lines()),
            "coreGreen", report.isCoreGreen(), "momentGreen", report.isMomentGreen(),
            "points", points(requirements), "maxPoints", requirements.size(), "seconds", rounded(report.seconds()),
            "steps", report.lab().steps().stream().map(step -> step(step, report)).toList(),
            "moment", group(0, report.lab().moment(), "moment", report.ofMoment()));
    }

    /** Returns an object of JSON. Names and values alternate. */
    private static Map<String, Object> object(Object... namesAndValues) {
        var object = new LinkedHashMap<String, Object>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            object.put((String) namesAndValues[i], namesAndValues[i + 1]);
        }
        return object;
    }

    private static Map<String, Object> step(LabFile.Step step, LabReport report) {
        var content = group(step.number(), step.title(), step.kind().name(), report.ofStep(step.number()));
        content.put("review", report.reviewOf(step.number()).stream().map(ResultsFile::check).toList());
        return content;
    }

    private static Map<String, Object> group(int number, String title, String kind, List<CheckResult> checks) {
        return object("step", number, "title", title, "kind", kind,
            "green", !checks.isEmpty() && points(checks) == checks.size(), "points", points(checks), "maxPoints", checks.size(),
            "checks", checks.stream().map(ResultsFile::check).toList());
    }

    private static long points(List<CheckResult> checks) {
        return checks.stream().filter(CheckResult::passed).count();
    }

    private static Map<String, Object> check(CheckResult check) {
        return object("check", check.name(), "title", check.title(), "must", check.must(), "status", word(check.status()),
            "message", check.message(), "expected", check.expected(), "got", check.got(), "suspicion", check.suspicion(),
            "where", check.where(), "output", check.output(), "unshown", check.unshown(), "seconds", rounded(check.seconds()));
    }

    private static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }

    private static double rounded(double seconds) {
        return Math.round(seconds * 1000) / 1000.0;
    }
}

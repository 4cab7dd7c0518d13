package brokerfromscratch.testkit.check;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Skips a check of labs 31 to 38 whose code a learner who goes task by task hasn't been given yet, so that "Run all tests" is
 * green when their answers are right. The test kit's {@code junit-platform.properties} turns this on, and {@link CheckRun}
 * turns it off. Nothing is skipped on a build server or with {@code -Dtest}, where green could be taken for a finished broker.
 */
final class SkipUntilReached implements ExecutionCondition {
    static final String ENABLED = "brokerfromscratch.tasks.skip-until-reached";

    private static final String POSITION = "../../src/main/java/ownbroker/position.yaml";       // from target/test-classes
    private static final Pattern LAB = Pattern.compile("ownbroker\\.checks\\.lab(3[1-8])");
    private static final Pattern PACE = Pattern.compile("(?m)^\\h*pace\\h*:\\h*[\"']?(\\w+)");
    private static final Pattern STEP = Pattern.compile("(?m)^\\h*step\\h*:\\h*[\"']?(3[1-8]\\.\\d)\\b");

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        var checks = context.getRequiredTestClass();
        var lab = LAB.matcher(checks.getPackageName());
        var isOn = context.getConfigurationParameter(ENABLED, Boolean::parseBoolean).orElse(false);
        if (!isOn || !lab.matches() || context.getTestMethod().isPresent()) {
            return ConditionEvaluationResult.enabled("it isn't a class of checks in a learner's small broker");
        }
        var reason = reasonToSkip(lab.group(1) + "." + stepOf(checks), positionOf(checks), System.getenv(),
            System.getProperty("test"));
        reason.ifPresent(text -> System.out.println(checks.getSimpleName() + " is skipped: " + text));   // Maven doesn't say why
        return reason.map(ConditionEvaluationResult::disabled).orElse(ConditionEvaluationResult.enabled("it is reached"));
    }

    /**
     * @param needed   the step that brings the checked code, such as {@code 33.2}
     * @param position the text of {@code position.yaml}. After a merge in Git it can have two steps, and the later one counts
     */
    static Optional<String> reasonToSkip(String needed, String position, Map<String, String> environment, String testsOrNull) {
        if (environment.containsKey("CI") || testsOrNull != null || !isTaskByTask(position)) {
            return Optional.empty();
        }
        return STEP.matcher(position).results().map(found -> found.group(1)).max(String::compareTo)
            .filter(reached -> reached.compareTo(needed) < 0)
            .map(reached -> "it needs step %s, and your project is at step %s".formatted(needed, reached));
    }

    static boolean isTaskByTask(String position) {
        var pace = PACE.matcher(position).results().map(found -> found.group(1)).reduce((first, last) -> last);
        return pace.equals(Optional.of("tasks"));
    }

    /** A moment needs the last step of its lab. */
    private static int stepOf(Class<?> checks) {
        if (checks.isAnnotationPresent(Step.class)) {
            return checks.getAnnotation(Step.class).value();
        }
        return ReflectionSupport.streamAllClassesInPackage(checks.getPackageName(), each -> each.isAnnotationPresent(Step.class),
            name -> true).mapToInt(SkipUntilReached::stepOf).max().orElse(1);
    }

    /** Returns the file's ASCII text, also if an editor has saved it as UTF-16. Without the file, every check runs. */
    static String positionOf(Class<?> checks) {
        try {
            var classes = Path.of(checks.getProtectionDomain().getCodeSource().getLocation().toURI());
            return Files.readString(classes.resolve(POSITION), ISO_8859_1).replaceAll("[^\\p{Print}\\s]", "");
        } catch (IOException | URISyntaxException e) {
            return "";
        }
    }
}

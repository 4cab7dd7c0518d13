package brokerfromscratch.testkit.check;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Says why the quick tests of a task were skipped although the learner was given it, because Maven only counts them and stays
 * green. That happens after a method was renamed, and after the project has gone back. {@code position.yaml} doesn't say which
 * step a task belongs to, so the remark must be true in both cases. JUnit finds this class as a service.
 */
public final class UntestedTasks implements TestExecutionListener {
    private static final String QUICK_TESTS = "ownbroker.checks.rules.";

    private final Set<String> said = new HashSet<>();

    @Override
    public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
        var isSkipped = result.getStatus() == TestExecutionResult.Status.ABORTED;
        if (isSkipped && test.getSource().orElse(null) instanceof MethodSource source
                && source.getClassName().startsWith(QUICK_TESTS)) {
            remarkOn(test.getTags().stream().map(TestTag::getName), result.getThrowable().map(Throwable::getMessage).orElse(""),
                SkipUntilReached.positionOf(source.getJavaClass())).filter(said::add).ifPresent(System.out::println);
        }
    }

    /**
     * @param tags     of the skipped test. One of them may be a task's id, which {@code position.yaml} lists once it's reached
     * @param reason   such as {@code needs Topics.validate}
     * @param position the text of that file
     */
    static Optional<String> remarkOn(Stream<String> tags, String reason, String position) {
        var isReached = SkipUntilReached.isTaskByTask(position)
            && tags.anyMatch(tag -> position.lines().anyMatch(line -> line.strip().startsWith(tag + ":")));
        return Optional.of(reason).filter(text -> isReached && text.startsWith("needs "))
            .map(text -> ("%s isn't in your project, so this task wasn't tested. That's expected if you've gone back to a step "
                + "before it. Otherwise, note that the quick tests know only our names and parameters.")
                .formatted(text.substring("needs ".length())));
    }
}

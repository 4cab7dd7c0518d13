package brokerfromscratch.testkit.check;

import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.opentest4j.TestAbortedException;

/**
 * Reports a failed {@link Review} as skipped, so the learner's IDE and {@code lab check} agree on whether a step is done.
 * The test kit's {@code junit-platform.properties} turns this on. Our solutions don't have that file, so they must pass.
 */
final class SkipWithRemark implements TestExecutionExceptionHandler {
    static final String ENABLED = "brokerfromscratch.review.skip-on-failure";

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        if (!context.getConfigurationParameter(ENABLED, Boolean::parseBoolean).orElse(false)) {
            throw failure;
        }
        var remark = "A remark from the code review, which doesn't block this step: %s%n%s"
            .formatted(context.getDisplayName(), failure instanceof AssertionError ? failure.getMessage() : failure);
        System.out.println(remark);                     // Maven doesn't print why a test was skipped
        throw new TestAbortedException(remark, failure);
    }
}

package ownbroker.checks.rules;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Runs the tests of one lab for {@code ./lab check --rules}, and reports a line for each. */
public final class Report implements TestExecutionListener {
    private static final Map<String, Class<?>> TESTS =
        Map.of("36", ElectionTest.class, "37", ReplicationTest.class, "38", FailoverTest.class);
    private static final String INDENT = " ".repeat(10);
    private static final int PRINTED_LINES = 10;

    private final Consumer<String> out;
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final List<String> skipped = new ArrayList<>();
    private int passed;
    private int failed;

    private Report(Consumer<String> out) {
        this.out = out;
    }

    /** Returns the exit code: 0 if all tests that could run have passed, 1 if one has failed, and 3 if none could run. */
    public static int run(String lab, Consumer<String> out) {
        var report = new Report(out);
        var request = LauncherDiscoveryRequestBuilder.request().selectors(DiscoverySelectors.selectClass(TESTS.get(lab)))
            .configurationParameter("junit.jupiter.execution.timeout.test.method.default", "20 s")
            .configurationParameter("junit.jupiter.execution.timeout.thread.mode.default", "SEPARATE_THREAD").build();
        var console = System.out;
        System.setOut(new PrintStream(report.printed, true));
        try {
            LauncherFactory.create().execute(request, report);
        } finally {
            System.setOut(console);
        }
        return report.summarize();
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (result.getStatus() == TestExecutionResult.Status.FAILED) {
            out.accept("FAILED  " + test.getDisplayName());
            if (failed++ == 0) {
                explain(result.getThrowable().orElseThrow()).forEach(line -> out.accept(INDENT + line));
            }
        } else if (result.getStatus() == TestExecutionResult.Status.ABORTED) {
            skipped.add(result.getThrowable().orElseThrow().getMessage());
        } else if (test.isTest()) {
            passed++;
            out.accept("ok      " + test.getDisplayName());
        }
        printed.reset();
    }

    private List<String> explain(Throwable failure) {
        var lines = new ArrayList<>(Objects.toString(failure.getMessage(), failure.toString()).lines().toList());
        Stream.of(Objects.requireNonNullElse(failure.getCause(), failure).getStackTrace())
            .filter(frame -> frame.getClassName().matches("ownbroker\\.[^.]+")).limit(3)
            .forEach(frame -> lines.add("    at " + frame));
        printed.toString().lines().limit(PRINTED_LINES).forEach(line -> lines.add("printed: " + line));
        return lines;
    }

    private int summarize() {
        if (passed + failed == 0) {
            out.accept("No test could run: the first one " + skipped.get(0) + ", as the guided way has it.");
            out.accept("With a design of your own, leave out --rules. These tests are not graded.");
            return 3;
        }
        var rest = skipped.isEmpty() ? "" : ", %d not reached yet. The next one %s".formatted(skipped.size(), skipped.get(0));
        out.accept("%d passed, %d failed%s.".formatted(passed, failed, rest));
        return failed == 0 ? 0 : 1;
    }
}

package brokerfromscratch.kafkatests.run;

import brokerfromscratch.kafkatests.run.ExpectedFailure.Kind;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Prints each result, and compares the last one of each test with the expected failures. Any thread may call it. */
final class Report {
    private static final int LONGEST_MESSAGE = 300;

    private final PrintStream console;
    private final PrintStream traces;
    private final boolean isOnApache;
    private final Map<String, Result> results = new TreeMap<>();
    private final Set<String> repeated = new TreeSet<>();

    Report(PrintStream console, PrintStream traces, boolean isOnApache) {
        this.console = console;
        this.traces = traces;
        this.isOnApache = isOnApache;
    }

    synchronized void add(Result result) {
        var earlier = results.put(result.id(), result);
        if (earlier != null && result.hasPassed()) {
            repeated.add("passed when repeated: " + result.name());
        }
        var verdict = verdict(result);
        console.printf("%s %4d s  %s%s%n", verdict, result.seconds(), result.name(),
                result.stopsHalf() && !isOnApache ? " with ZooKeeper" : "");
        result.failure().ifPresent(failure -> {
            traces.println("=== " + result.name());
            failure.printStackTrace(traces);
        });
    }

    private String verdict(Result result) {
        if (result.hasPassed()) {
            return "passed";
        }
        return expected(result).isPresent() ? "listed" : "FAILED";
    }

    /** On Apache Kafka, a listed test must pass, unless it is marked, or needs more than the stand-ins have. */
    private Optional<ExpectedFailure> expected(Result result) {
        return ExpectedFailure.of(result.name()).filter(entry -> result.failure().map(entry::explains).orElse(true))
                .filter(entry -> !isOnApache || entry.skip() || entry.onKafkaToo()
                        || entry.kind() == Kind.INTERNALS && !result.hasPassed());
    }

    synchronized List<Result> unexpectedFailures() {
        return results.values().stream().filter(result -> !result.hasPassed() && expected(result).isEmpty()).toList();
    }

    /**
     * Prints the totals, and returns true if exactly the listed tests have failed, each for its reason.
     *
     * @param isComplete true if all classes have run, so that each listed test must have a result
     */
    synchronized boolean summarize(boolean isComplete) {
        var problems = new ArrayList<String>();
        unexpectedFailures().forEach(result -> problems.add(complaint(result) + result.name() + message(result)));
        results.values().stream().filter(result -> result.hasPassed() && expected(result).isPresent())
                .forEach(result -> problems.add("is listed, but passed: " + result.name()));
        ExpectedFailure.ALL.stream().flatMap(entry -> entry.tests().stream()).filter(listed -> isComplete && !hasRun(listed))
                .forEach(listed -> problems.add("is listed, but has not run: " + listed));
        repeated.forEach(console::println);
        problems.forEach(console::println);
        printTotals();
        return problems.isEmpty() && !results.isEmpty();
    }

    private boolean hasRun(String listed) {
        return results.values().stream().anyMatch(result -> ExpectedFailure.matches(listed, result.name()));
    }

    private String complaint(Result result) {
        return ExpectedFailure.of(result.name()).isPresent() && !isOnApache
                ? "failed, but not for its listed reason: " : "failed, but is not listed: ";
    }

    private static String message(Result result) {
        var text = result.failure().orElseThrow().toString().replaceAll("\\s+", " ");
        return "\n    " + text.substring(0, Math.min(text.length(), LONGEST_MESSAGE));
    }

    private void printTotals() {
        var passed = results.values().stream().filter(Result::hasPassed).count();
        console.printf("%d of %d applicable tests passed.%n", passed, passed + failures(Kind.DIFFERENCE));
        console.printf("Not applicable: %d reach into Kafka's objects, %d need a missing feature, %d differ in wording.%n",
                failures(Kind.INTERNALS), failures(Kind.MISSING), failures(Kind.WORDING));
    }

    private long failures(Kind kind) {
        return results.values().stream().filter(result -> !result.hasPassed())
                .filter(result -> expected(result).map(ExpectedFailure::kind).orElse(Kind.DIFFERENCE) == kind).count();
    }
}

package brokerfromscratch.testkit.random;

import brokerfromscratch.testkit.check.CheckFailure;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Makes random calls from fixed seeds, and reports the smallest case that fails, as lines for JShell.
 *
 * <p>The calls of a step are the constructor and the public methods of a small public class beside its checks. Their parameters
 * are numbers, booleans, enums and texts; {@link From}, {@link UpTo} and {@link OneOf} limit them. What counts is the text of
 * what they return, {@code toString()} after each call if the class has it, and the exceptions in their {@code throws} clauses.
 * If the finished class throws any other exception, the call was not allowed, and the case ends before it.
 *
 * <p>{@code -Drandom.percent=1000} runs ten times as many cases.
 */
public final class RandomCalls {
    private static final int CASES = 300;

    private final Class<?> type;
    private final Playback learner;
    private final Playback finished;                    // null if only invariants are checked
    private int calls;
    private int allowedCalls;

    /** The first wrong outcome of a case. {@code expected} is null if there is none to compare with. */
    private record Difference(List<Call> calls, Playback.Outcome expected, Playback.Outcome got) {}

    private RandomCalls(Class<?> type, boolean compares) {
        this.type = type;
        this.learner = new Playback(type);
        this.finished = compares ? new Playback(SecondCopy.finished(type)) : null;
    }

    /** Fails if a call has another outcome with the learner's classes than with the finished ones. */
    public static void compare(Class<?> calls) {
        compare(calls, CASES);
    }

    /** The same with another number of cases, for calls that are slow. */
    public static void compare(Class<?> calls, int cases) {
        new RandomCalls(calls, true).run(cases);
    }

    /** Fails if a call throws. This is for steps with several right results: their calls check invariants with {@code expect}. */
    public static void check(Class<?> calls) {
        check(calls, CASES);
    }

    /** The same with another number of cases, for calls that are slow. */
    public static void check(Class<?> calls, int cases) {
        new RandomCalls(calls, false).run(cases);
    }

    private void run(int cases) {
        var smallest = quietly(() -> search(Math.max(1, cases * Integer.getInteger("random.percent", 100) / 100))
            .map(found -> reduced(found, 40 + 8 * cases)));               // a step with few cases has slow calls
        if (smallest.isPresent()) {
            throw failure(difference(smallest.get().calls()).orElse(smallest.get()));           // once more, for what it prints
        }
        if (allowedCalls < calls / 3) {
            throw new IllegalStateException("broken invariant: the finished class allows only %d of %d calls of %s"
                .formatted(allowedCalls, calls, type.getSimpleName()));
        }
    }

    /** {@code lab check} shows what the learner's code prints, and that should belong to the case that it shows. */
    private static <T> T quietly(Supplier<T> search) {
        if (System.getProperty("lab.check") == null) {
            return search.get();
        }
        var out = System.out;
        var err = System.err;
        System.setOut(new PrintStream(OutputStream.nullOutputStream()));
        System.setErr(System.out);
        try {
            return search.get();
        } finally {
            System.setOut(out);
            System.setErr(err);
        }
    }

    private Optional<Difference> search(int cases) {
        return IntStream.rangeClosed(1, cases).mapToObj(seed -> difference(Cases.of(learner.operations(), seed)))
            .flatMap(Optional::stream).findFirst();
    }

    private Difference reduced(Difference found, int attempts) {
        var reduction = new Reduction(learner.operations(), found.calls(), some -> difference(some).isPresent(), attempts);
        return difference(reduction.reduced()).orElse(found);
    }

    private Optional<Difference> difference(List<Call> all) {
        return difference(all, learner);
    }

    private Optional<Difference> difference(List<Call> all, Playback played) {
        var expected = finished == null ? null : allowed(finished.play(all));
        var allowed = expected == null ? all : all.subList(0, expected.size());
        calls += all.size();
        allowedCalls += allowed.size();
        var got = played.play(allowed);
        for (int i = 0; i < got.size(); i++) {
            if (got.get(i).thrown() != null || expected != null && !got.get(i).equals(expected.get(i))) {
                return Optional.of(new Difference(all.subList(0, i + 1), expected == null ? null : expected.get(i), got.get(i)));
            }
        }
        return Optional.empty();
    }

    private List<Playback.Outcome> allowed(List<Playback.Outcome> outcomes) {
        var thrown = outcomes.isEmpty() ? null : outcomes.get(outcomes.size() - 1).thrown();
        if (thrown instanceof AssertionError || thrown instanceof LinkageError) {
            throw new IllegalStateException("broken invariant: the finished class fails in " + type + ": " + thrown, thrown);
        }
        return thrown == null ? outcomes : outcomes.subList(0, outcomes.size() - 1);
    }

    private CheckFailure failure(Difference difference) {
        var got = difference.got();
        var expected = difference.expected();
        var shared = sharedState(difference.calls());
        CheckFailure failure;
        if (got.thrown() instanceof CheckFailure broken) {
            failure = new CheckFailure(story(difference.calls(), false) + "\n" + broken.what(),
                broken.getExpected().getStringRepresentation(), broken.getActual().getStringRepresentation(),
                shared.isEmpty() ? broken.suspicion() : shared);
        } else if (expected != null && got.thrown() == null && got.result().equals(expected.result())) {
            failure = new CheckFailure(story(difference.calls(), true), expected.state(), got.state(), shared);
        } else {
            failure = new CheckFailure(story(difference.calls(), false), expected == null ? "no exception" : expected.result(),
                got.result(), shared);
        }
        if (got.thrown() != null) {
            failure.initCause(got.thrown());                             // its stack trace has the learner's line
        }
        return failure;
    }

    /**
     * Returns a cause if the case needs two objects, or if it fails only after other cases have run. Each experiment is repeated,
     * because the order of a hash table can change from one run to the next.
     */
    private String sharedState(List<Call> failing) {
        if (!always(6, () -> difference(failing).isPresent())) {
            return "";
        }
        if (always(3, () -> difference(failing, new Playback(SecondCopy.fresh(type))).isEmpty())) {
            return CheckFailure.FITS + "objects share some state. These lines fail only after other objects were used.";
        }
        var byObject = failing.stream().collect(Collectors.groupingBy(Call::object)).values();
        return byObject.size() == 2 && byObject.stream().allMatch(own -> always(3, () -> difference(own).isEmpty()))
            ? CheckFailure.FITS + "objects share some state. Each of a and b is right without the other." : "";
    }

    private static boolean always(int times, BooleanSupplier experiment) {
        return quietly(() -> IntStream.range(0, times).allMatch(i -> experiment.getAsBoolean()));
    }

    private String story(List<Call> shown, boolean endsWithState) {
        var first = shown.get(0).object();
        var lines = new ArrayList<>(List.of("The smallest case that fails, in its last line. You can paste it into `%s`:"
            .formatted(System.getProperty("lab.check", "lab check").replaceFirst(" check", " jshell"))));
        shown.forEach(call -> lines.add("  " + call.source(learner.operations(), call.object() == first ? "a" : "b")));
        if (endsWithState) {
            lines.add(shown.get(shown.size() - 1).object() == first ? "  a.toString();" : "  b.toString();");
        }
        lines.add("%s.java, beside the checks, shows how these lines call your code.".formatted(type.getSimpleName()));
        return String.join("\n", lines);
    }
}

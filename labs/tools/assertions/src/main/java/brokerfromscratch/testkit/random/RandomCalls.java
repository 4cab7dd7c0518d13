package brokerfromscratch.testkit.random;

import java.io.OutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Makes random calls from fixed seeds, and reports the smallest case that fails, as the learner's code has seen it.
 *
 * <p>The calls of a step are the constructor and the public methods of a small public class beside its checks. Their parameters
 * are numbers, booleans, enums and texts; {@link From}, {@link UpTo} and {@link OneOf} limit them, and boundary values are
 * included. What counts is the text of what they return, {@code toString()} after each call if the class has it, and the
 * exceptions in their {@code throws} clauses. If the finished class throws any other exception, the call was not allowed, and the
 * case ends before it.
 *
 * <p>Return a result sorted or trimmed if the chapter leaves that open. {@link Compared} on a method names a result that you
 * derive from the learner's, and {@link Shown} on the class shortens the output.
 *
 * <p>Leave out calls that the broker never makes, and results that the chapter does not require, because all of a lab's
 * {@code alternatives} must pass. But allow no result that a named check forbids, and describe different results in clearly
 * different words.
 *
 * <p>A run has 300 cases, and {@code -Drandom.percent=1000} runs ten times as many. {@code mvn verify} skips the random calls
 * where it would compare our classes with themselves.
 */
public final class RandomCalls {
    private static final int CASES = 300;

    private final Class<?> type;
    private final Playback learner;
    private final Playback finished;                    // null if only invariants are checked
    private int calls;
    private int allowedCalls;

    private RandomCalls(Class<?> type, boolean compares) {
        this.type = type;
        this.learner = new Playback(type);
        this.finished = compares ? new Playback(FreshClassLoader.finished(type)) : null;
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

    /**
     * Adds a sentence to the calls that a failure shows. It is for what the learner's code does not get as an argument: the time
     * passes, a disk fills, a callback throws. The text is formatted only if it is shown.
     */
    public static void tell(String format, Object... arguments) {
        CallLog.tell(format, arguments);
    }

    /** Plays a case again, and prints its calls with their results. A failure prints this line for JShell. */
    public static void repeat(Class<?> calls, String words) {
        FailedCase.repeat(calls, words).forEach(System.out::println);
    }

    /** Returns the class with the same name in a new class loader, in which no static field of this project was used yet. */
    public static Class<?> withNewClasses(Class<?> type) {
        return FreshClassLoader.fresh(type);
    }

    private void run(int cases) {
        var smallest = quietly(() -> search(Math.max(1, cases * Integer.getInteger("random.percent", 100) / 100))
            .map(found -> reduced(found, 40 + 8 * cases)));               // a step with few cases has slow calls
        if (smallest.isPresent()) {
            throw new FailedCase(type, Lessons.ofRunningCheck(), smallest.get(), this::difference).failure();
        }
        if (allowedCalls < calls / 3) {
            throw new IllegalStateException("broken invariant: the finished class allows only %d of %d calls of %s"
                .formatted(allowedCalls, calls, type.getSimpleName()));
        }
    }

    /** Discards what the learner's code prints during a search, so that {@code lab check} shows only the output of one case. */
    static <T> T quietly(Supplier<T> search) {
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
        return difference(all, learner::play);
    }

    private Optional<Difference> difference(List<Call> all, Function<List<Call>, List<Playback.Outcome>> player) {
        var expected = finished == null ? null : allowed(finished.play(all));
        var allowed = expected == null ? all : all.subList(0, expected.size());
        calls += all.size();
        allowedCalls += allowed.size();
        var got = player.apply(allowed);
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
}

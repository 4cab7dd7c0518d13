package brokerfromscratch.testkit.check;

import java.util.Objects;

/**
 * Compares a value with the expected one. If they differ, the check fails with both:
 *
 * <pre>
 *   expect("the length of the file", file.size())
 *       .ifGot(212L, "the new batch was written after the incomplete one.")
 *       .toBe(187L, "The file had a batch of 90 bytes, and 25 bytes of an incomplete one. The new batch has 97.");
 * </pre>
 *
 * The last text is always shown, so it has only facts: the input, and why the expected value is right. Many mistakes fail in the
 * same place, so a cause needs a condition that tells its mistake from the others. Many mistakes return {@code false} or an
 * empty list, so such a result shows a cause only if the ordinary case has passed before.
 *
 * <ul>
 *   <li><b>A wrong number does not prove a cause.</b> Ask which other mistake gives the same number, and tell the two apart with
 *       an earlier example or a second call. If you cannot, name no cause.
 *   <li><b>If an assertion tests another requirement than its check does, name that one</b> with {@link #must}, with
 *       {@link #mustIf} if the value depends on several, or with {@link #judging} for a helper or a call that can throw. The
 *       failure then shows that requirement, and the check's own stays open. To test that, give a wrong answer
 *       {@code message: "must-NAME"}.
 *   <li><b>A requirement names the method that writes a state</b>, not only those that read it, because its text is shown as the
 *       broken rule.
 *   <li><b>A title and an example stand alone</b>, because the learner sees only the one that fails, and in a folded step not
 *       even its title. So they cannot say "the same with", "after that" or "one byte more". Give every value that decides the
 *       result, including those from earlier calls.
 *   <li><b>Pass new objects</b>, such as {@code new String(id)}, so that a comparison with {@code ==} fails. You need not name
 *       that cause, because {@code lab check} does so itself if the check would pass with {@code equals}.
 * </ul>
 */
public final class Expect<T> {
    private final String what;
    private final T got;
    private String cause = "";              // empty if none fits
    private String requirement = "";        // empty for that of the check

    private Expect(String what, T got) {
        this.what = what;
        this.got = got;
    }

    /** @param what a short name for the value, for example "the length of the file" */
    public static <T> Expect<T> expect(String what, T got) {
        return new Expect<>(what, got);
    }

    /** Runs a part of a check. If that fails or throws, the failure names this requirement, and not the check's {@link Must}. */
    public static void judging(String requirement, Runnable part) {
        try {
            part.run();
        } catch (RuntimeException | AssertionError failure) {
            failure.addSuppressed(new BrokenRequirement(requirement));
            throw failure;
        }
    }

    /** Names the requirement that a wrong value breaks, where that is not the check's {@link Must}. */
    public Expect<T> must(String requirement) {
        return mustIf(true, requirement);
    }

    /** Names a requirement if the failure fits it, for a value that depends on several. The first one that fits counts. */
    public Expect<T> mustIf(boolean fits, String requirement) {
        if (fits && this.requirement.isEmpty()) {
            this.requirement = requirement;
        }
        return this;
    }

    /** Names the cause for one wrong value. It is shown below the facts if the check finds this value. */
    public Expect<T> ifGot(T wrong, String cause) {
        return ifSo(Objects.equals(wrong, got), cause);
    }

    /** Names a cause if the failure fits it. The first cause that fits is shown. */
    public Expect<T> ifSo(boolean fits, String cause) {
        if (fits && this.cause.isEmpty()) {
            this.cause = CheckFailure.FITS + cause;
        }
        return this;
    }

    /** Fails unless the value equals {@code expected}. Without a cause that fits, it shows only the values. */
    public void toBe(T expected) {
        toBe(expected, "");
    }

    /** Fails unless the value equals {@code expected}. */
    public void toBe(T expected, String facts) {
        if (!Objects.equals(expected, got)) {
            var readAlike = String.valueOf(expected).strip().equals(String.valueOf(got).strip());
            throw readAlike ? failure(exactly(expected), exactly(got), facts) : failure(String.valueOf(expected), facts);
        }
    }

    /** Fails unless {@code condition} is true. {@code expected} describes the condition. */
    public void toSatisfy(boolean condition, String expected, String facts) {
        if (!condition) {
            throw failure(expected, facts);
        }
    }

    private CheckFailure failure(String expected, String facts) {
        return failure(expected, String.valueOf(got), facts);
    }

    private CheckFailure failure(String expected, String found, String facts) {
        var failure = new CheckFailure(what, expected, found, (facts + "\n" + cause).strip());
        if (!requirement.isEmpty()) {
            failure.addSuppressed(new BrokenRequirement(requirement));
        }
        return failure;
    }

    /** Two values can differ although their texts look the same: 1 and 1L, null and "null", or "a" and "a ". */
    private static String exactly(Object value) {
        return value == null ? "null" : value instanceof String ? "\"" + value + "\""
            : value + " (" + value.getClass().getSimpleName() + ")";
    }
}

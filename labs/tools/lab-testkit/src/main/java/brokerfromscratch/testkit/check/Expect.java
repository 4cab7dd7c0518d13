package brokerfromscratch.testkit.check;

import java.util.Objects;

/**
 * Compares a value with the expected one. If they differ, the check fails with an explanation:
 *
 * <pre>
 *   expect("the length of the file", file.size()).toBe(187L,
 *       "It looks as if the length was used before it was compared with the size of the file.");
 * </pre>
 *
 * The explanation names the mistake that most likely causes the wrong value. It is shown below the values.
 */
public final class Expect<T> {
    private final String what;
    private final T got;

    private Expect(String what, T got) {
        this.what = what;
        this.got = got;
    }

    /** @param what a short name for the value, for example "the length of the file" */
    public static <T> Expect<T> expect(String what, T got) {
        return new Expect<>(what, got);
    }

    /** Fails unless the value equals {@code expected}. */
    public void toBe(T expected, String suspicion) {
        if (!Objects.equals(expected, got)) {
            throw new CheckFailure(what, String.valueOf(expected), String.valueOf(got), suspicion);
        }
    }

    /** Fails unless {@code condition} is true. {@code expected} describes the condition. */
    public void toSatisfy(boolean condition, String expected, String suspicion) {
        if (!condition) {
            throw new CheckFailure(what, expected, String.valueOf(got), suspicion);
        }
    }
}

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
 * The explanation is shown below the values. It is a guess, so {@code lab check} leaves it out if random calls have found a
 * simpler case, unless a known mistake gives the same value. A cause that is named with {@link #ifGot} is no guess.
 */
public final class Expect<T> {
    private final String what;
    private final T got;
    private String fitting;                 // null: no cause fits

    private Expect(String what, T got) {
        this.what = what;
        this.got = got;
    }

    /** @param what a short name for the value, for example "the length of the file" */
    public static <T> Expect<T> expect(String what, T got) {
        return new Expect<>(what, got);
    }

    /** Names the cause for one wrong value. It takes the place of the explanation if the check finds this value. */
    public Expect<T> ifGot(T wrong, String cause) {
        return ifSo(Objects.equals(wrong, got), cause);
    }

    /** Names a cause if the failure fits it. The first cause that fits is shown. */
    public Expect<T> ifSo(boolean fits, String cause) {
        fitting = fits && fitting == null ? CheckFailure.FITS + cause : fitting;
        return this;
    }

    /** Fails unless the value equals {@code expected}. Without a cause that fits, it shows only the values. */
    public void toBe(T expected) {
        toBe(expected, "");
    }

    /** Fails unless the value equals {@code expected}. */
    public void toBe(T expected, String suspicion) {
        if (!Objects.equals(expected, got)) {
            throw new CheckFailure(what, String.valueOf(expected), String.valueOf(got), fitting == null ? suspicion : fitting);
        }
    }

    /** Fails unless {@code condition} is true. {@code expected} describes the condition. */
    public void toSatisfy(boolean condition, String expected, String suspicion) {
        if (!condition) {
            throw new CheckFailure(what, expected, String.valueOf(got), fitting == null ? suspicion : fitting);
        }
    }
}

package minibroker.runtime;

import java.security.SecureRandom;

/** Random bytes that nobody can predict. Those of {@link Environment#random} follow from a seed, so they cannot be a secret. */
public final class SecretBytes {
    private SecretBytes() {}

    public static byte[] next(int count) {
        var bytes = new byte[count];
        new SecureRandom().nextBytes(bytes);
        return bytes;
    }
}

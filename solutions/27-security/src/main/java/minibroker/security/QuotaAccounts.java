package minibroker.security;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Counts the bytes of clients that have a quota. Each account is a {@link TokenBucket} that holds the quota of
 * {@code burstMs}.
 *
 * <p>A full account is the same as none, so it is forgotten. If there are too many others, new clients share one account, and
 * no debt is lost. Kafka measures a rate over several windows, with nearly the same result. Loop thread only.
 */
final class QuotaAccounts {
    static final int MOST_ACCOUNTS = 10_000;
    private static final int LONGEST_NAME = 300;                // a client id can have 32,767 bytes
    private static final long CLEANING_INTERVAL_MS = 1_000;

    private final long burstMs;
    private final Map<String, TokenBucket> accounts = new LinkedHashMap<>();
    private long cleanedMs;

    QuotaAccounts(long burstMs) {
        this.burstMs = burstMs;
    }

    /** Returns the bytes that a client may use at once after a pause. */
    double burstBytes(long bytesPerSecond) {
        return bytesPerSecond * (burstMs / 1000.0);
    }

    /** Takes bytes from an account; returns for how many milliseconds the client must wait. */
    int charge(Quotas.Quota quota, long bytes, long nowMs) {
        forgetFull(nowMs);
        var own = quota.account().substring(0, Math.min(quota.account().length(), LONGEST_NAME));
        var name = accounts.size() < MOST_ACCOUNTS || accounts.containsKey(own) ? own : "";
        var most = burstBytes(quota.bytesPerSecond());
        var held = accounts.containsKey(name) ? accounts.get(name).take(0, nowMs).bytes() : most;      // its quota may be new
        accounts.put(name, new TokenBucket(quota.bytesPerSecond(), most, held, nowMs).take(bytes, nowMs));
        return accounts.get(name).waitMs();
    }

    private void forgetFull(long nowMs) {
        if (Math.abs(nowMs - cleanedMs) >= CLEANING_INTERVAL_MS) {
            cleanedMs = nowMs;
            accounts.values().removeIf(account -> account.take(0, nowMs).bytes() >= account.capacity());
        }
    }

    int size() {
        return accounts.size();
    }
}

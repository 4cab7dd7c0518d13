package minibroker.security;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Counts the bytes of clients that have a quota. Each account is a token bucket: it fills at the rate of its quota, for at most
 * {@code burstMs}. A client that takes more bytes than it holds must wait until the missing bytes have been refilled.
 *
 * <p>A full account is the same as none, so it is forgotten. If there are too many others, new clients share one account, and
 * no debt is lost. Kafka measures a rate over several windows, with nearly the same result. Loop thread only.
 */
final class QuotaAccounts {
    static final int MOST_ACCOUNTS = 10_000;
    private static final int LONGEST_NAME = 300;                // a client id can have 32,767 bytes
    private static final long CLEANING_INTERVAL_MS = 1_000;

    private record Account(double bytes, long atMs, long bytesPerSecond) {}

    private final long burstMs;
    private final Map<String, Account> accounts = new LinkedHashMap<>();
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
        var left = (accounts.containsKey(name) ? Math.min(most, balance(accounts.get(name), nowMs)) : most) - bytes;
        accounts.put(name, new Account(left, nowMs, quota.bytesPerSecond()));
        return (int) Math.max(0, -left * 1000 / quota.bytesPerSecond());
    }

    private static double balance(Account account, long nowMs) {
        return account.bytes() + account.bytesPerSecond() * ((nowMs - account.atMs()) / 1000.0);
    }

    private void forgetFull(long nowMs) {
        if (Math.abs(nowMs - cleanedMs) >= CLEANING_INTERVAL_MS) {
            cleanedMs = nowMs;
            accounts.values().removeIf(account -> balance(account, nowMs) >= burstBytes(account.bytesPerSecond()));
        }
    }

    int size() {
        return accounts.size();
    }
}

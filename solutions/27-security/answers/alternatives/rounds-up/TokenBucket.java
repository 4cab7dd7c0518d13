package minibroker.security;

/** Another answer: it computes with the rate for each millisecond, and rounds the wait up. */
public record TokenBucket(long bytesPerSecond, double capacity, double bytes, long atMs) {
    public TokenBucket take(long count, long nowMs) {
        var held = bytes + (nowMs - atMs) * bytesPerMs();
        if (held > capacity) {
            held = capacity;
        }
        return new TokenBucket(bytesPerSecond, capacity, held - count, nowMs);
    }

    public int waitMs() {
        return bytes >= 0 ? 0 : (int) Math.ceil(-bytes / bytesPerMs());
    }

    private double bytesPerMs() {
        return bytesPerSecond / 1000.0;
    }
}

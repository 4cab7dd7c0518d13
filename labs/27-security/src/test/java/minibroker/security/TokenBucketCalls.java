package minibroker.security;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.random.From;
import brokerfromscratch.testkit.random.UpTo;

/** The random calls of step 3. Right answers round differently, so they are compared within a margin. */
public final class TokenBucketCalls {
    private TokenBucket bucket;

    public TokenBucketCalls(@From(1) long bytesPerSecond, @From(1) @UpTo(60) int secondsOfCapacity, @From(0) long atMs) {
        bucket = new TokenBucket(bytesPerSecond, (double) bytesPerSecond * secondsOfCapacity, 0, atMs);
    }

    /** Takes the bytes of a request that comes this long after the last one. */
    public void take(@From(0) long count, @From(0) long afterMs) {
        var before = bucket;
        var saved = Math.min(before.capacity(), before.bytes() + before.bytesPerSecond() * (afterMs / 1000.0));
        var margin = 0.001 + 1e-9 * (Math.abs(before.bytes()) + before.capacity() + count);
        bucket = before.take(count, before.atMs() + afterMs);
        expect("the bytes of the new bucket", bucket.bytes())
                .toSatisfy(Math.abs(bucket.bytes() - (saved - count)) <= margin, String.valueOf(saved - count), "");
        expect("the rest of the new bucket", bucket)
                .toBe(new TokenBucket(before.bytesPerSecond(), before.capacity(), bucket.bytes(), before.atMs() + afterMs));
    }

    public void waitMs() {
        var exactMs = Math.min(Integer.MAX_VALUE, Math.max(0, -bucket.bytes() * 1000 / bucket.bytesPerSecond()));
        var waitMs = bucket.waitMs();
        expect("waitMs() of " + bucket, waitMs)
                .toSatisfy(exactMs == 0 ? waitMs == 0 : Math.abs(waitMs - exactMs) < 1.001, "about " + Math.round(exactMs), "");
    }
}

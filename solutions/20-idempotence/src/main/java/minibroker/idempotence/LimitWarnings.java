package minibroker.idempotence;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import minibroker.idempotence.ProducerLimit.LastBatch;
import minibroker.record.BatchHeader;
import minibroker.runtime.Clock;

/** Warns when the {@link ProducerLimit} is too low: immediately, and then at most once a minute for each reason. */
final class LimitWarnings {
    private static final long PAUSE_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** How often something has happened, and when that was reported last. */
    private final class Occurrences {
        private long count;
        private long reportedNanos;

        /** Counts one more, and returns true if it is time for a warning. */
        boolean add() {
            var nowNanos = clock.nanos();
            if (count++ > 0 && nowNanos - reportedNanos < PAUSE_NANOS) {
                return false;
            }
            reportedNanos = nowNanos;
            return true;
        }
    }

    private final Clock clock;
    private final LongSupplier expirationMs;
    private final Consumer<String> log;
    private final long usualProducers;
    private final Occurrences forgotten = new Occurrences();
    private final Occurrences refused = new Occurrences();

    LimitWarnings(Clock clock, LongSupplier expirationMs, long usualProducers, Consumer<String> log) {
        this.clock = clock;
        this.expirationMs = expirationMs;
        this.log = log;
        this.usualProducers = usualProducers;
    }

    /** Warns unless the producer has expired, because then it would be forgotten in any case. */
    void forcedOut(LastBatch batch) {
        var ageMs = clock.wallMs() - Math.max(batch.writtenMs(), batch.entry().lastTimestampMs());
        if (ageMs < expirationMs.getAsLong() && forgotten.add()) {
            log.accept(("%s is reached: %s forgets producer %d, %d s after its last batch and before producer.id.expiration.ms. "
                    + "If it retries that batch, it is stored twice. Forgotten early since the start: %d")
                    .formatted(limitOf(usualProducers), batch.log().name(), batch.entry().producerId(),
                            Math.max(0, ageMs) / 1000, forgotten.count));
        }
    }

    /** Warns that a new producer is refused, and returns the reason for its response. */
    String refused(String logName, BatchHeader batch) {
        var reason = "producers that may still retry or have an open transaction fill "
                + limitOf(ProducerLimit.REFUSING_FACTOR * usualProducers);
        if (refused.add()) {
            log.accept("%s: %s refuses the new producer %d until there is room. Batches refused since the start: %d"
                    .formatted(reason, logName, batch.producerId(), refused.count));
        }
        return reason;
    }

    private static String limitOf(long producers) {
        return "the limit of " + producers + " producers (each counts once for each of its partitions; -Xmx raises it)";
    }
}

package minibroker.idempotence;

import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;
import minibroker.log.AppendDecision;
import minibroker.log.AppendOrigin;
import minibroker.log.DerivedState;
import minibroker.log.DerivedStateFactory;
import minibroker.log.StateSnapshots;
import minibroker.record.BatchHeader;
import minibroker.runtime.Clock;

/**
 * Remembers the latest batches of each producer in one partition, and decides for every idempotent batch whether it is
 * appended.
 *
 * <p><b>Invariant:</b> this state is computed only from the batch headers in the log. So a follower that becomes the leader
 * decides like the old leader. A broker that restarts after a SIGKILL recognises the retry of a batch that it had appended
 * but not acknowledged.
 *
 * <p>An unknown producer may start with any sequence number (KIP-360). Its batches may have been deleted by retention, or
 * the producer was forgotten, after {@code producer.id.expiration.ms} or because of a {@link ProducerLimit}, and it cannot
 * know that. Expiration is checked every ten minutes. There is no timer; the next batch triggers the check. Kafka looks only
 * at the last timestamp, so it forgets a producer that sends old records at every check. Here it stays while it writes.
 *
 * <p>The state is saved when a segment begins, so a start reads only the batch headers of the last segment. Kafka's
 * {@code .snapshot} files contain one batch for each producer; ours contain all that are remembered, because a producer may
 * repeat each of them after the start.
 *
 * <p>Only the event-loop thread may call this class. Kafka: {@code ProducerStateManager}.
 */
public final class ProducerState implements DerivedState {
    static final long EXPIRATION_CHECK_INTERVAL_MS = 600_000;

    private static final String FILE_SUFFIX = ".producers";

    private final Clock clock;
    private final LongSupplier expirationMs;
    private final ProducerLimit limit;
    private final StateSnapshots snapshots;
    private final Map<Long, ProducerEntry> producers = new TreeMap<>();         // a hash table would never shrink
    private long nextExpirationCheckMs;
    private long appliedUpTo;                // all headers below this offset are included

    /** @param expirationMs how long a producer is remembered after its last write; read again for each check */
    public ProducerState(Clock clock, LongSupplier expirationMs) {
        this(clock, expirationMs, new ProducerLimit(Long.MAX_VALUE), StateSnapshots.NONE);
    }

    /** @param limit shared by all logs of a broker */
    ProducerState(Clock clock, LongSupplier expirationMs, ProducerLimit limit, StateSnapshots snapshots) {
        this.snapshots = snapshots;
        this.clock = clock;
        this.expirationMs = expirationMs;
        this.limit = limit;
        this.nextExpirationCheckMs = clock.wallMs() + EXPIRATION_CHECK_INTERVAL_MS;
    }

    /**
     * Creates one of these for each log.
     *
     * @param heapBytes heap memory for the producers of all logs
     */
    public static DerivedStateFactory forEachLog(Clock clock, LongSupplier expirationMs, long heapBytes) {
        return new KnownProducers(clock, expirationMs, heapBytes);
    }

    /**
     * Checks the sequence numbers of clients only. Coordinators have none, and replicated batches were already checked by
     * the leader.
     */
    // tag::admit[]
    @Override
    public AppendDecision admit(BatchHeader batch, AppendOrigin origin) {
        // lesson::step2[todo="which batches are checked, and who knows the answer?"]
        if (origin != AppendOrigin.CLIENT || !batch.isIdempotent()) {
            return AppendDecision.ACCEPT;
        }
        var known = producers.get(batch.producerId());
        return known == null ? AppendDecision.ACCEPT : known.admit(batch);
        // end::step2
    }
    // end::admit[]

    /** Called for each batch in the log: when it was written or copied, and when the log is read after a start. */
    // tag::appended[]
    @Override
    public void appended(BatchHeader batch, long segmentBaseOffset, int position) {
        appliedUpTo = batch.nextOffset();
        // lesson::step2[todo="which producer has written this batch?"]
        if (batch.isIdempotent()) {
            var entry = producers.computeIfAbsent(batch.producerId(), ProducerEntry::new);
            entry.appended(batch);
            written(entry);
        }
        // end::step2
    }
    // end::appended[]

    /** Limits the memory: forgets producers that have not written for a long time. */
    private void written(ProducerEntry entry) {
        limit.written(entry, this);
        expireIfDue();
    }

    private void expireIfDue() {
        var nowMs = clock.wallMs();
        if (nowMs >= nextExpirationCheckMs) {
            nextExpirationCheckMs = nowMs + EXPIRATION_CHECK_INTERVAL_MS;
            var oldest = nowMs - expirationMs.getAsLong();
            var recently = Math.max(oldest, nowMs - EXPIRATION_CHECK_INTERVAL_MS);
            forgetAll(producers.values().stream()
                    .filter(entry -> entry.lastTimestampMs() <= oldest && !limit.isActive(entry, oldest, recently)).toList());
        }
    }

    private void forgetAll(Collection<ProducerEntry> entries) {
        List.copyOf(entries).forEach(this::forget);
    }

    void forget(ProducerEntry entry) {
        producers.remove(entry.producerId(), entry);
        limit.forgotten(entry);
    }

    /**
     * Forgets what came from removed batches. Batches cannot be taken out of the state again, so sometimes the log must be
     * read again from the start. This is rare, because most producers keep a batch that we remember, or have lost all they
     * ever wrote here. The log is read again only if a producer lost all the batches we remember and had written older ones.
     */
    @Override
    public void truncatedTo(long endOffset) {
        appliedUpTo = Math.min(appliedUpTo, endOffset);
        var lost = producers.values().stream().filter(entry -> !entry.truncatedTo(endOffset)).toList();
        forgetAll(lost);
        if (lost.stream().anyMatch(ProducerEntry::hasForgottenBatches)) {
            forgetAll(producers.values());
            appliedUpTo = 0;
        }
    }

    /** After a truncation, the state in memory is usually still valid up to here. Otherwise the newest snapshot is read. */
    @Override
    public long savedUpTo(long logEndOffset) {
        if (appliedUpTo == 0) {
            snapshots.latest(logEndOffset).ifPresent(this::restore);
        }
        return appliedUpTo;
    }

    private void restore(StateSnapshots.Snapshot saved) {
        appliedUpTo = saved.offset();
        while (saved.content().hasRemaining()) {
            var entry = ProducerEntry.read(saved.content());
            producers.put(entry.producerId(), entry);
            limit.written(entry, this);
        }
    }

    @Override
    public void rolled(long newBaseOffset) {
        var out = ByteBuffer.allocate(producers.size() * ProducerEntry.MAX_BYTES);
        producers.values().forEach(entry -> entry.write(out));
        snapshots.save(newBaseOffset, out.flip());
    }

    @Override
    public Set<String> fileSuffixes() {
        return Set.of(FILE_SUFFIX);
    }

    /** Keeps the header of a producer's last batch. Without it, a retry after the next start would be appended again. */
    @Override
    public LongStream neededBatches() {
        return producers.values().stream().mapToLong(ProducerEntry::neededBatch);
    }

    /** Returns the number of producers that this log remembers. */
    int size() {
        return producers.size();
    }
}

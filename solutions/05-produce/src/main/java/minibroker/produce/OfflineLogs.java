package minibroker.produce;

import java.io.IOException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import minibroker.log.Logs;
import org.apache.kafka.common.TopicIdPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The partitions that are offline because of a disk error: the disk is full, read-only or broken, or there are no file handles
 * left. An offline partition rejects new records, but its existing records can be read. A message is logged when a partition goes
 * offline and when it is back, not for every request.
 *
 * <pre>
 *   online ── an append or an open fails ──▶ offline ─ a retry succeeds ─▶ online
 *                                             │   ▲
 *                                             └───┘ retries after 1, 2, 4, 4 … s
 * </pre>
 *
 * <p>Kafka takes the whole directory offline after the first such error ({@code LogDirFailureChannel}) until it is restarted, and
 * stops if there is no other directory. Loop thread only.
 */
final class OfflineLogs {
    private static final Logger LOG = LoggerFactory.getLogger(OfflineLogs.class);
    private static final long FIRST_RETRY_MS = 1_000;
    private static final long LONGEST_RETRY_MS = 4_000;

    /** Tries to bring a partition back, and throws if the disk still has an error. */
    @FunctionalInterface
    interface Attempt {
        /** @param bytes the size of the append that failed; 0 if the log could not be opened */
        void run(TopicIdPartition partition, int bytes) throws IOException;
    }

    private final Logs logs;
    private final Attempt attempt;
    private final Map<TopicIdPartition, Integer> refusedBytes = new LinkedHashMap<>();
    private boolean retrying;                  // a retry is scheduled
    private long retryMs = FIRST_RETRY_MS;

    OfflineLogs(Logs logs, Attempt attempt) {
        this.logs = logs;
        this.attempt = attempt;
    }

    /** Returns a view that changes with the partitions. */
    Set<TopicIdPartition> partitions() {
        return Collections.unmodifiableSet(refusedBytes.keySet());
    }

    boolean contains(TopicIdPartition partition) {
        return !refusedBytes.isEmpty() && refusedBytes.containsKey(partition);
    }

    /** An append of so many bytes has failed, or the log could not be opened. */
    void refused(TopicIdPartition partition, int bytes, IOException why) {
        if (refusedBytes.put(partition, bytes) == null) {
            LOG.error("{} is offline because of a disk error in {}: {}. Its records can still be read. Retrying automatically",
                    partition.topicPartition(), logs.locationOf(partition), why.toString());
        }
        if (!retrying) {
            retrying = true;
            logs.later(retryMs, this::retry);
        }
    }

    private void worked(TopicIdPartition partition) {
        if (!refusedBytes.isEmpty() && refusedBytes.remove(partition) != null) {
            LOG.info("{} is online again", partition.topicPartition());
        }
    }

    /** Removes a partition that this broker no longer hosts. */
    void forget(TopicIdPartition partition) {
        refusedBytes.remove(partition);
    }

    private void retry() {
        for (var partition : List.copyOf(refusedBytes.keySet())) {
            try {
                attempt.run(partition, refusedBytes.get(partition));
                worked(partition);
            } catch (IOException e) {
                LOG.debug("{} is still offline: {}", partition, e.toString());
            }
        }
        retrying = !refusedBytes.isEmpty();
        retryMs = retrying ? Math.min(2 * retryMs, LONGEST_RETRY_MS) : FIRST_RETRY_MS;
        if (retrying) {
            logs.later(retryMs, this::retry);
        }
    }
}

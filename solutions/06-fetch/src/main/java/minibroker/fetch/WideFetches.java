package minibroker.fetch;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import minibroker.fetch.PartitionReader.Reading;
import minibroker.fetch.PendingFetch.Asked;
import minibroker.runtime.EventLoop;
import minibroker.runtime.Pacer;
import minibroker.wire.Responder;
import org.apache.kafka.common.TopicIdPartition;

/**
 * Holds the Fetch requests with many partitions. A {@link PendingFetch} reads all its partitions in each attempt, so if each of
 * 3,000 partitions woke it once, it would read nine million times. Here, a request reads only the partition that has changed.
 *
 * <pre>
 *   read all ──too little──▶ wait ──▶ read the one that has changed ──enough bytes in total──▶ read all, and answer
 *                             ▲                     │ too little
 *                             └─────────────────────┘
 * </pre>
 *
 * <p>Reading all partitions is a step of a {@link Pacer}, because one append can complete the requests of many consumers. Loop
 * thread only.
 */
final class WideFetches {
    private final Purgatory<TopicIdPartition> purgatory;
    private final Pacer pacer;
    private TopicIdPartition changed;                           // during wake; the purgatory does not pass its key on
    private long heldPartitions;

    WideFetches(EventLoop loop, Pacer pacer) {
        this.purgatory = new Purgatory<>(loop);
        this.pacer = pacer;
    }

    /** Returns how many partitions the unanswered requests have together. */
    long heldPartitions() {
        return heldPartitions;
    }

    /** Tries the requests again that wait for this partition. */
    void wake(TopicIdPartition partition) {
        changed = partition;
        purgatory.wake(partition);
        changed = null;
    }

    /**
     * Answers a request when its partitions have {@code minBytes} together, or after {@code maxWaitMs}.
     *
     * @param readOne reads a partition as if the request had no others
     */
    void completeOrWait(PendingFetch fetch, List<Asked> asked, Function<Asked, Reading> readOne, int minBytes, long maxWaitMs,
            Responder reply) {
        var held = new Held(fetch, asked, readOne, minBytes, reply);
        heldPartitions += asked.size();
        reply.whenGone(held::end);
        held.paced(() -> held.begin(maxWaitMs));
    }

    /** One request, until it is answered or its client is gone. */
    private final class Held implements Purgatory.Waiting {
        private final PendingFetch fetch;
        private final List<Asked> asked;
        private final Function<Asked, Reading> readOne;
        private final Responder reply;
        private final Map<TopicIdPartition, Asked> readable = new LinkedHashMap<>();
        private final Map<TopicIdPartition, Integer> availableBytes = new LinkedHashMap<>();       // unless there are none
        private long missingBytes;
        private Runnable leavePurgatory = () -> {};
        private boolean hasEnded;

        Held(PendingFetch fetch, List<Asked> asked, Function<Asked, Reading> readOne, int minBytes, Responder reply) {
            this.fetch = fetch;
            this.asked = asked;
            this.readOne = readOne;
            this.reply = reply;
            this.missingBytes = minBytes;
        }

        void begin(long maxWaitMs) {
            if (fetch.tryComplete()) {
                end();
                return;
            }
            asked.forEach(each -> each.partition().ifPresent(partition -> readable.put(partition, each)));
            if (missingBytes > 1) {                             // otherwise, the attempt has shown that there are no bytes
                readable.keySet().forEach(this::recount);
            }
            purgatory.completeOrWait(new GuardedWaiting(this, reply), readable.keySet(), maxWaitMs);
        }

        @Override
        public boolean tryComplete() {
            var isReady = readable.containsKey(changed) && recount(changed);
            if (isReady) {
                expire();
            }
            return isReady;
        }

        /** Counts the bytes of one partition again. Returns true if the request should be answered now. */
        private boolean recount(TopicIdPartition partition) {
            var reading = readOne.apply(readable.get(partition));
            var addedBytes = reading.sizeInBytes() - availableBytes.getOrDefault(partition, 0);
            reading.release();
            if (addedBytes != 0) {
                availableBytes.put(partition, reading.sizeInBytes());
                missingBytes -= addedBytes;
            }
            return missingBytes <= 0 || reading.isUrgent();
        }

        @Override
        public void parked(Runnable forget) {
            leavePurgatory = forget;
        }

        @Override
        public void expire() {
            leavePurgatory = () -> {};                          // the purgatory removes the request itself
            paced(() -> {
                end();
                fetch.expire();
            });
        }

        void paced(Runnable step) {
            pacer.run(() -> {
                if (!hasEnded) {
                    reply.guard(step);
                }
            });
        }

        void end() {
            if (!hasEnded) {
                hasEnded = true;
                heldPartitions -= asked.size();
                leavePurgatory.run();
            }
        }
    }
}

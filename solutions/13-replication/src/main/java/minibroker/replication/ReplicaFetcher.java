package minibroker.replication;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import minibroker.log.PartitionLog;
import minibroker.record.BatchFormat;
import minibroker.record.BatchHeader;
import minibroker.runtime.Pacer;
import minibroker.wire.PeerVersions;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.ReplicaState;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies all partitions that one other broker leads, with one Fetch at a time.
 *
 * <pre>
 *   follow ──▶ remove what the leader may not have ──▶ Fetch from the end of our log ──▶ append, high watermark ──┐
 *                                                       ▲                                                         │
 *                                                       └─────────────────────────────────────────────────────────┘
 * </pre>
 *
 * <p>With many partitions, it uses a {@link FollowerSession}, and looks only at those that the last response has mentioned.
 *
 * <p><b>Invariant:</b> the log is a copy: batches keep their offsets, epochs and bytes. An answer is used only if the partition
 * has had the same leader epoch since the request. Loop thread only. Kafka: {@code ReplicaFetcherThread}.
 */
final class ReplicaFetcher {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaFetcher.class);
    private static final long PAUSE_MS = 100;                  // one of the two brokers has old metadata
    private static final long SAVE_AGAIN_MS = 5_000;
    private static final int WAIT_WHILE_SAVING_MS = 10;        // the next request reports a log start, for which a client waits

    /** A partition since the beginning of a leader epoch. */
    private static final class Followed {
        final TopicIdPartition partition;
        final int leaderEpoch;
        boolean isTruncated;
        boolean isPaused;
        boolean isSavingStart;
        int allowedBytes;                                      // by the throttle, which is asked once for each request
        long lag;                                              // committed records that the log lacked after the last answer

        Followed(TopicIdPartition partition, int leaderEpoch) {
            this.partition = partition;
            this.leaderEpoch = leaderEpoch;
        }
    }

    private final int leader;
    private final ReplicaFetchers shared;
    private final Map<TopicIdPartition, Followed> followed = new LinkedHashMap<>();    // in the order of the next request
    private final Set<TopicIdPartition> touched = new LinkedHashSet<>();   // their positions may differ from the session's
    private FollowerSession<Followed> session;                             // null if the next request must name all partitions
    private boolean isFetching;
    private boolean isSubmitted;
    private int savingStarts;

    ReplicaFetcher(int leader, ReplicaFetchers shared) {
        this.leader = leader;
        this.shared = shared;
    }

    void follow(TopicIdPartition partition, int leaderEpoch) {
        followed.put(partition, new Followed(partition, leaderEpoch));
        fetchSoon(partition);
    }

    /** A former leader answers the waiting Fetch immediately. If it is silent, that Fetch would delay the next one to it. */
    void stopFollowing(TopicIdPartition partition) {
        followed.remove(partition);
        touched.add(partition);
        if (followed.isEmpty()) {
            shared.addressOf(leader).ifPresent(shared.peers()::disconnectIfSilent);
        }
    }

    long lag(TopicIdPartition partition) {
        return followed.get(partition).lag;
    }

    long maxLag() {
        return followed.values().stream().mapToLong(each -> each.lag).max().orElse(0);
    }

    // ---- request ----

    /** Fetches in the next turn, together with the other partitions that become ready in this one. */
    private void fetchSoon(TopicIdPartition partition) {
        touched.add(partition);
        if (!isSubmitted) {
            isSubmitted = true;
            shared.loop().submit(() -> {
                isSubmitted = false;
                fetch();
            });
        }
    }

    private void fetch() {
        if (isFetching) {
            return;
        }
        updateSession();
        var address = shared.addressOf(leader);
        if (session.isEmpty() || address.isEmpty()) {
            pauseAll();
        } else {
            isFetching = true;
            send(address.get());
        }
    }

    private void updateSession() {
        var partitions = List.copyOf(touched);
        touched.clear();
        if (session == null || !session.canContinue(shared.nowMs())) {
            session = new FollowerSession<>(shared.nowMs() + shared.sessionMs());
            partitions = List.copyOf(followed.keySet());
        }
        for (var partition : partitions) {
            var each = followed.get(partition);
            if (each != null && isReady(each)) {
                var position = fetchPartition(each, shared.logOf(partition).orElseThrow());
                shared.compacted().addTo(position, partition);
                session.put(partition, each, position);
            } else {
                session.remove(partition);
            }
        }
    }

    /** Returns true if the partition can be fetched now. Its log is truncated before the first fetch. */
    private boolean isReady(Followed each) {
        if (each.isPaused) {
            return false;
        }
        each.allowedBytes = shared.throttle().maxBytes(each.partition);
        if (each.allowedBytes == 0) {
            pause(each, PAUSE_MS);
            return false;
        }
        var log = shared.logOf(each.partition);
        if (log.isEmpty()) {                                   // it will be opened soon, or when the disk works again
            pause(each, PAUSE_MS);
            return false;
        }
        try {
            if (!each.isTruncated) {
                shared.truncation().beforeFollowing(log.get());
                each.isTruncated = true;
            }
            return true;
        } catch (IOException e) {
            diskFailed(each, 0, e);
            return false;
        }
    }

    private void send(InetSocketAddress address) {
        var data = shared.newRequest().setReplicaState(
                new ReplicaState().setReplicaId(shared.nodeId()).setReplicaEpoch(shared.brokerEpoch()));
        session.drainTo(data);
        if (savingStarts > 0) {
            data.setMaxWaitMs(Math.min(data.maxWaitMs(), WAIT_WHILE_SAVING_MS));
        }
        var request = new FetchRequest(data, PeerVersions.of(ApiKeys.FETCH));
        shared.peers().<FetchResponse>send(address, request, shared.timeoutMs(), (response, failure) -> {
            isFetching = false;
            var truncations = shared.newPacer();
            if (failure == null) {
                answered(response, truncations);
            } else {
                LOG.debug("cannot fetch from broker {}: {}", leader, failure.getMessage());
            }
            isFetching = true;                                 // until the last truncation is done
            truncations.run(() -> {
                isFetching = false;
                fetch();                                       // after a failure, the client waits a little before it connects
            });
        });
    }

    private FetchPartition fetchPartition(Followed each, PartitionLog log) {
        return new FetchPartition()
                .setPartition(each.partition.partition())
                .setCurrentLeaderEpoch(each.leaderEpoch)
                .setFetchOffset(copyOf(log, each).fetchOffset())
                .setLastFetchedEpoch(shared.truncation().lastEpoch(log))
                .setLogStartOffset(savedLogStart(each, log))
                .setPartitionMaxBytes(Math.min(shared.partitionMaxBytes(), each.allowedBytes));
    }

    /**
     * Returns the log start that would survive a crash, because the leader relies on it to confirm DeleteRecords. If the log
     * begins later, that start is saved, and a later request reports it.
     */
    private long savedLogStart(Followed each, PartitionLog log) {
        var saved = shared.logs().savedLogStart(log);
        if (saved < log.offsets().logStartOffset() && !each.isSavingStart) {
            each.isSavingStart = true;
            savingStarts++;
            shared.logs().saveLogStart(log, isSaved -> {
                savingStarts--;
                shared.loop().schedule(isSaved ? 0 : SAVE_AGAIN_MS, () -> {
                    each.isSavingStart = false;
                    fetchSoon(each.partition);
                });
            });
        }
        return saved;
    }

    // ---- response ----

    /** A truncation waits for the disk, and a former leader may need one in each partition, so these take several turns. */
    private void answered(FetchResponse response, Pacer truncations) {
        if (response.error() != Errors.NONE) {
            pauseAll();
            return;
        }
        session.confirmed(response.sessionId());
        for (var topic : response.data().responses()) {
            for (var answer : topic.partitions()) {
                var each = session.ownerOf(topic.topicId(), answer.partitionIndex());
                if (answer.divergingEpoch().endOffset() >= 0) {
                    truncations.run(() -> answered(each, answer));
                } else {
                    answered(each, answer);                    // its records are valid only in this turn
                }
            }
        }
    }

    private void answered(Followed each, PartitionData answer) {
        if (each == null || followed.get(each.partition) != each) {
            return;
        }
        touched.add(each.partition);
        var error = Errors.forCode(answer.errorCode());
        var log = shared.logOf(each.partition);
        if (error != Errors.NONE || log.isEmpty()) {
            LOG.debug("{} cannot be fetched from broker {}: {}", each.partition, leader, error);
            pause(each, PAUSE_MS);
            return;
        }
        var bytes = FetchResponse.recordsSize(answer);
        try {
            copy(each, log.get(), answer);
        } catch (IOException e) {
            diskFailed(each, bytes, e);
        }
    }

    private void copy(Followed each, PartitionLog log, PartitionData answer) throws IOException {
        if (answer.divergingEpoch().endOffset() >= 0) {
            shared.truncation().diverged(log, answer.divergingEpoch().epoch(), answer.divergingEpoch().endOffset());
            return;
        }
        if (answer.logStartOffset() > log.offsets().logEndOffset()) {      // the leader has deleted what would come next
            log.truncateFullyAndStartAt(answer.logStartOffset());
            return;
        }
        shared.compacted().answered(each.partition, answer);
        var endBefore = log.offsets().logEndOffset();
        var batches = answer.records() instanceof MemoryRecords records ? records.buffer() : ByteBuffer.allocate(0);
        shared.throttle().copied(each.partition, batches.remaining());
        startAtFirstBatch(log, batches);
        copyOf(log, each).answered(batches, answer.highWatermark());
        each.lag = Math.max(0, answer.highWatermark() - log.offsets().logEndOffset());
        if (log.offsets().logEndOffset() > endBefore) {
            appended(each);
        }
        log.raiseLogStart(Math.min(answer.logStartOffset(), log.offsets().highWatermark()));
    }

    /**
     * After DeleteRecords, the leader's log can start in the middle of a batch. An empty log goes back to the beginning of that
     * batch, because only complete ones can be copied. Kafka: {@code Partition.appendRecordsToFollowerOrFutureReplica}.
     */
    private static void startAtFirstBatch(PartitionLog log, ByteBuffer batches) throws IOException {
        var offsets = log.offsets();
        if (offsets.logStartOffset() == offsets.logEndOffset() && batches.remaining() >= BatchFormat.HEADER_BYTES) {
            var baseOffset = BatchHeader.read(batches, batches.position()).baseOffset();
            if (baseOffset < offsets.logStartOffset()) {
                log.truncateFullyAndStartAt(baseOffset);
            }
        }
    }

    private LogCopy copyOf(PartitionLog log, Followed each) {
        return new LogCopy(log, each.leaderEpoch, shared.wallMs());
    }

    /** Its turn comes last in the next request, because the response has a limit that the first partitions may use up. */
    private void appended(Followed each) {
        followed.remove(each.partition);
        followed.put(each.partition, each);
    }

    // ---- failures ----

    private void diskFailed(Followed each, int bytes, IOException why) {
        shared.diskRefused(each.partition, bytes, why);
        pause(each, PAUSE_MS);
    }

    private void pauseAll() {
        session = null;
        followed.values().stream().filter(each -> !each.isPaused).forEach(each -> pause(each, PAUSE_MS));
    }

    /** Leaves the partition out of the requests for a while. Otherwise the leader would report its error again immediately. */
    private void pause(Followed each, long pauseMs) {
        each.isPaused = true;
        shared.loop().schedule(pauseMs, () -> {
            each.isPaused = false;
            fetchSoon(each.partition);
        });
    }
}

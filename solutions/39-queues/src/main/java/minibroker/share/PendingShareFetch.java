package minibroker.share;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import minibroker.fetch.GuardedWaiting;
import minibroker.fetch.Purgatory;
import minibroker.reconciliation.Partition;
import minibroker.segment.DamagedFileException;
import minibroker.share.ShareFetchHandler.OtherLeaders;
import minibroker.share.ShareReader.Delivery;
import minibroker.share.ShareReader.Room;
import minibroker.share.ShareSessions.Session;
import minibroker.transaction.Answers;
import minibroker.wire.ApiContext;
import minibroker.wire.Responder;
import minibroker.wire.SliceRecords;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchResponseData.AcquiredRecords;
import org.apache.kafka.common.message.ShareFetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ShareFetchResponse;

/**
 * One ShareFetch, until it is answered.
 *
 * <pre>
 *   its acknowledgements are applied ────────────────────────────▶ they are stored ──┐
 *   it waits until it acquires a record, at most maxWaitMs ──────▶ that is stored ───┴──▶ response
 * </pre>
 *
 * <p>Simplified: it does not wait for {@code minBytes}. Kafka: {@code DelayedShareFetch}.
 */
final class PendingShareFetch implements Purgatory.Waiting {
    private static final byte RECORD_LIMIT = 1;                     // the value of share.acquire.mode
    private static final int NEW_PARTITIONS_PER_ATTEMPT = 100;      // each one costs a write of the coordinator

    private final ShareLeader leader;
    private final ShareMetrics metrics;
    private final ApiContext context;
    private final ShareFetchRequestData request;
    private final Session session;
    private final Responder reply;
    private final List<Partition> partitions;
    private final Map<Partition, Errors> errors = new LinkedHashMap<>();
    private final Map<Partition, Delivery> deliveries = new LinkedHashMap<>();
    private Map<Partition, Errors> acknowledged;                    // null until they are stored
    private boolean isConfirmed;
    private int newPartitions;                                      // in this attempt

    PendingShareFetch(ShareLeader leader, ShareMetrics metrics, ApiContext context, ShareFetchRequestData request,
            Session session, Responder reply) {
        this.leader = leader;
        this.metrics = metrics;
        this.context = context;
        this.request = request;
        this.session = session;
        this.reply = reply;
        this.partitions = new ArrayList<>(session.partitions);
        Collections.rotate(partitions, -session.fetches++);                    // so that each partition is first in turn
    }

    void begin() {
        reply.whenFailed(failure -> releaseFiles());
        leader.completeOrWait(new GuardedWaiting(this, reply), partitions, request.maxWaitMs());
    }

    void acknowledged(Map<Partition, Errors> results) {
        acknowledged = results;
        answerIfReady();
    }

    @Override
    public boolean tryComplete() {
        if (leader.waking().filter(this::hasNothingNew).isPresent()) {
            return false;
        }
        var mayWait = acquire() && request.maxWaitMs() > 0 && deliveries.isEmpty() && errors.size() < partitions.size()
                && !errors.containsValue(Errors.NOT_LEADER_OR_FOLLOWER);
        if (!mayWait) {
            confirm();
        }
        return !mayWait;
    }

    /** Looks at one partition only. Otherwise, a change in each of 3,000 partitions would cause 3,000 attempts at all of them. */
    private boolean hasNothingNew(Partition changed) {
        var error = ShareFetchHandler.error(leader, context, changed);
        if (!hasSession() || error != errors.getOrDefault(changed, Errors.NONE)) {
            return false;
        }
        return error != Errors.NONE
                || leader.findOrCreate(request.groupId(), changed).filter(SharePartition::mayHaveRecords).isEmpty();
    }

    private boolean hasSession() {
        return leader.sessions().find(session.owner).orElse(null) == session;
    }

    @Override
    public void parked(Runnable forget) {
        reply.whenGone(forget);
    }

    @Override
    public void expire() {
        acquire();
        confirm();
    }

    /** Takes what is available now. Returns false if this request can never get a record. */
    private boolean acquire() {
        if (request.maxRecords() <= 0 || !hasSession()) {
            return false;
        }
        errors.clear();
        newPartitions = 0;
        var isExact = request.shareAcquireMode() == RECORD_LIMIT;
        var room = new Room(request.maxRecords(), isExact, Math.max(0, request.maxBytes()), true);
        for (var partition : partitions) {
            var error = ShareFetchHandler.error(leader, context, partition);
            if (error != Errors.NONE) {
                errors.put(partition, error);
            } else if (room.records() > 0) {
                room = acquire(partition, room);
            }
        }
        return true;
    }

    /** Returns the room that is left. */
    private Room acquire(Partition partition, Room room) {
        try {
            var share = leader.find(request.groupId(), partition).or(() -> createOrPostpone(partition));
            var delivery = share.isEmpty() ? Optional.<Delivery>empty()
                    : share.get().acquire(request.memberId(), room, session.portion.size());
            delivery.ifPresent(taken -> deliveries.put(partition, taken));
            return delivery.map(taken -> share.get().roomAfter(taken, room)).orElse(room);
        } catch (IOException e) {
            errors.put(partition, e instanceof DamagedFileException ? Errors.CORRUPT_MESSAGE : Errors.KAFKA_STORAGE_ERROR);
            return room;
        }
    }

    private Optional<SharePartition> createOrPostpone(Partition partition) {
        if (newPartitions++ < NEW_PARTITIONS_PER_ATTEMPT) {
            return leader.findOrCreate(request.groupId(), partition);
        }
        leader.wakeSoon(partition);                                 // which creates it, if a fetch is waiting then
        return Optional.empty();
    }

    private void confirm() {
        Answers.<Partition, Boolean>collect(deliveries.keySet(), (partition, then) -> leader.find(request.groupId(), partition)
                .orElseThrow().confirm(deliveries.get(partition), reply.guarded(then)), isValid -> {
                    isValid.keySet().stream().filter(partition -> !isValid.get(partition)).forEach(this::takenBack);
                    isConfirmed = true;
                    answerIfReady();
                });
    }

    private void takenBack(Partition partition) {
        deliveries.remove(partition).batches().file().release();
        session.portion.pause(leader.loop(), () -> leader.wakeSoon(partition));
    }

    // ---- the response ----

    private void answerIfReady() {
        if (acknowledged == null || !isConfirmed) {
            return;
        }
        var answers = new LinkedHashMap<TopicIdPartition, PartitionData>();
        var others = new OtherLeaders(leader.image(), context);
        Stream.of(session.toList, deliveries.keySet(), errors.keySet(), acknowledged.keySet()).flatMap(Set::stream).distinct()
                .forEach(each -> answers.put(new TopicIdPartition(each.topicId(), each.number(), null), answer(each, others)));
        session.toList.clear();
        session.toList.addAll(errors.keySet());
        var response = ShareFetchResponse.of(Errors.NONE, 0, answers, others.nodes(), leader.options(request.groupId()).lockMs());
        reply.reply(response, this::releaseFiles);
    }

    /** May be called twice. If the request has failed, its records are delivered again when their locks expire. */
    private void releaseFiles() {
        deliveries.values().forEach(each -> each.batches().file().release());
        deliveries.clear();
    }

    private PartitionData answer(Partition partition, OtherLeaders others) {
        var error = errors.getOrDefault(partition, Errors.NONE);
        var answer = new PartitionData().setErrorCode(error.code())
                .setAcknowledgeErrorCode(acknowledged.getOrDefault(partition, Errors.NONE).code());
        Optional.ofNullable(deliveries.get(partition)).ifPresent(delivery -> {
            answer.setRecords(new SliceRecords(delivery.batches()));
            delivery.ranges().forEach(range -> answer.acquiredRecords().add(new AcquiredRecords().setFirstOffset(range.first())
                    .setLastOffset(range.end() - 1).setDeliveryCount((short) range.deliveries())));
            leader.image().topic(partition.topicId()).ifPresent(topic -> metrics.sent(topic.name(), delivery.batches().size()));
        });
        others.after(error, partition, (id, epoch) -> answer.currentLeader().setLeaderId(id).setLeaderEpoch(epoch));
        return answer;
    }
}

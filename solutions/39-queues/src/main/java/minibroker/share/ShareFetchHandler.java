package minibroker.share;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataRecord.PartitionRecord;
import minibroker.reconciliation.Partition;
import minibroker.security.ThrottleHandler;
import minibroker.share.Acknowledgement.Batch;
import minibroker.share.ShareSessions.Owner;
import minibroker.transaction.Answers;
import minibroker.wire.ApiContext;
import minibroker.wire.Responder;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ShareAcknowledgeRequest;
import org.apache.kafka.common.requests.ShareAcknowledgeResponse;
import org.apache.kafka.common.requests.ShareFetchRequest;
import org.apache.kafka.common.requests.ShareFetchResponse;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Answers ShareFetch and ShareAcknowledge. Both can have acknowledgements, and both count in the member's session. Each public
 * method is an {@code ApiHandler}. As in Kafka, the leader does not ask whether the sender is a member of the group.
 */
public final class ShareFetchHandler {
    /** How a client's quota for consuming applies to ShareFetch. */
    public static final ThrottleHandler.OtherFetch QUOTA = new ThrottleHandler.OtherFetch() {
        @Override
        public void limit(AbstractRequest body, int maxBytes) {
            var request = ((ShareFetchRequest) body).data();
            request.setMaxBytes(Math.min(request.maxBytes(), maxBytes)).setMaxRecords(maxBytes == 0 ? 0 : request.maxRecords());
        }

        @Override
        public long recordBytes(AbstractResponse response) {
            return ((ShareFetchResponse) response).data().responses().stream().flatMap(topic -> topic.partitions().stream())
                    .mapToLong(ShareFetchResponse::recordsSize).sum();
        }
    };

    static final int LONGEST_MEMBER_ID = 36;

    private final ShareLeader leader;
    private final ShareSessions sessions;
    private final ShareMetrics metrics;
    private final int fetchMaxBytes;

    /** @param fetchMaxBytes the broker's limit for one response */
    public ShareFetchHandler(ShareLeader leader, ShareMetrics metrics, int fetchMaxBytes) {
        this.leader = leader;
        this.sessions = leader.sessions();
        this.metrics = metrics;
        this.fetchMaxBytes = fetchMaxBytes;
    }

    public void fetch(ApiContext context, AbstractRequest body, Responder reply) {
        var request = ((ShareFetchRequest) body).data();
        var owner = owner(context, request.groupId(), request.memberId());
        var named = new LinkedHashMap<Partition, List<Batch>>();
        request.topics().forEach(topic -> topic.partitions().forEach(each ->
                named.put(new Partition(topic.topicId(), each.partitionIndex()), each.acknowledgementBatches().stream()
                        .map(batch -> new Batch(batch.firstOffset(), batch.lastOffset(), batch.acknowledgeTypes())).toList())));
        var error = isMalformed(request, named) ? Errors.INVALID_REQUEST : advance(context, owner, request, named.keySet());
        if (error != Errors.NONE) {
            Runnable refuse = () -> reply.reply(body.getErrorResponse(0, error.exception()));
            // Without this delay, a client that finds no room for its session would ask again without a pause.
            var delayMs = error == Errors.SHARE_SESSION_LIMIT_REACHED ? Math.max(0, request.maxWaitMs()) : 0;
            reply.whenGone(leader.loop().schedule(delayMs, () -> reply.guard(refuse))::cancel);
            return;
        }
        request.setMaxBytes(Math.min(request.maxBytes(), fetchMaxBytes));
        var fetch = new PendingShareFetch(leader, metrics, context, request, sessions.find(owner).orElseThrow(), reply);
        acknowledge(context, owner, named, request.isRenewAck(), reply, fetch::acknowledged);
        closeIfAsked(owner, request.shareSessionEpoch());
        fetch.begin();
    }

    /** A new session has nothing to acknowledge, and a request that renews locks must not fetch. */
    private static boolean isMalformed(ShareFetchRequestData request, Map<Partition, List<Batch>> named) {
        var fetches = request.maxBytes() != 0 || request.minBytes() != 0 || request.maxRecords() != 0 || request.maxWaitMs() != 0;
        return request.shareSessionEpoch() == SessionEpochs.OPEN && !named.values().stream().allMatch(List::isEmpty)
                || request.isRenewAck() && fetches;
    }

    /** Updates the session. A group can only have been reset while it had no members, so new partitions are checked for that. */
    private Errors advance(ApiContext context, Owner owner, ShareFetchRequestData request, Set<Partition> named) {
        var epoch = request.shareSessionEpoch();
        var known = sessions.find(owner).filter(session -> epoch != SessionEpochs.OPEN).map(session -> session.partitions);
        named.stream().filter(partition -> !known.orElse(Set.of()).contains(partition))
                .forEach(partition -> leader.find(owner.groupId(), partition).ifPresent(SharePartition::verify));
        var forgotten = request.forgottenTopicsData().stream()
                .flatMap(topic -> topic.partitions().stream().map(number -> new Partition(topic.topicId(), number))).toList();
        return sessions.advance(owner, epoch, context.request().connectionId, named, forgotten);
    }

    public void acknowledge(ApiContext context, AbstractRequest body, Responder reply) {
        var request = ((ShareAcknowledgeRequest) body).data();
        var owner = owner(context, request.groupId(), request.memberId());
        sessions.advance(owner, request.shareSessionEpoch()).maybeThrow();
        var named = new LinkedHashMap<Partition, List<Batch>>();
        request.topics().forEach(topic -> topic.partitions().forEach(each ->
                named.put(new Partition(topic.topicId(), each.partitionIndex()), each.acknowledgementBatches().stream()
                        .map(batch -> new Batch(batch.firstOffset(), batch.lastOffset(), batch.acknowledgeTypes())).toList())));
        acknowledge(context, owner, named, request.isRenewAck(), reply, errors -> reply.reply(response(context, owner, errors)));
        closeIfAsked(owner, request.shareSessionEpoch());
    }

    private ShareAcknowledgeResponse response(ApiContext context, Owner owner, Map<Partition, Errors> errors) {
        var answers = new LinkedHashMap<TopicIdPartition, ShareAcknowledgeResponseData.PartitionData>();
        var others = new OtherLeaders(leader.image(), context);
        errors.forEach((partition, error) -> {
            var answer = ShareAcknowledgeResponse.partitionResponse(partition.number(), error);
            others.after(error, partition, (id, epoch) -> answer.currentLeader().setLeaderId(id).setLeaderEpoch(epoch));
            answers.put(new TopicIdPartition(partition.topicId(), partition.number(), null), answer);
        });
        return ShareAcknowledgeResponse.of(Errors.NONE, 0, answers, others.nodes(), leader.options(owner.groupId()).lockMs());
    }

    // ---- for both requests ----

    /** Throws an ApiException unless the client may fetch in this name. */
    private static Owner owner(ApiContext context, String groupId, String memberId) {
        if (groupId != null && !context.allows(AclOperation.READ, ResourceType.GROUP, groupId)) {
            throw Errors.GROUP_AUTHORIZATION_FAILED.exception();
        }
        if (groupId == null || groupId.length() > ShareGroup.LONGEST_ID
                || memberId == null || memberId.isEmpty() || memberId.length() > LONGEST_MEMBER_ID) {
            throw Errors.INVALID_REQUEST.exception("A group id has at most 1000 characters, and a member id has 1 to 36.");
        }
        return new Owner(groupId, memberId);
    }

    /** Applies the acknowledgements before it returns, and calls {@code then} when they are stored or rejected. */
    private void acknowledge(ApiContext context, Owner owner, Map<Partition, List<Batch>> batches, boolean mayRenew,
            Responder reply, Consumer<Map<Partition, Errors>> then) {
        batches.values().removeIf(List::isEmpty);
        Answers.collect(batches.keySet(), (partition, answer) -> {
            var all = Acknowledgement.of(batches.get(partition), mayRenew);
            var error = all.isEmpty() ? Errors.INVALID_REQUEST : error(leader, context, partition);
            var share = leader.find(owner.groupId(), partition);
            if (error != Errors.NONE || share.isEmpty()) {
                answer.accept(error != Errors.NONE ? error : Errors.INVALID_RECORD_STATE);
            } else {
                share.get().acknowledge(owner.memberId(), all.get(), reply.guarded(result -> {
                    metrics.count(result == Errors.NONE ? all.get() : List.of());
                    answer.accept(result);
                }));
                sessions.find(owner).ifPresent(session -> session.portion.acknowledged(all.get()));
            }
        }, then);
    }

    private void closeIfAsked(Owner owner, int epoch) {
        if (epoch == SessionEpochs.CLOSE) {
            sessions.close(owner);
        }
    }

    /** Returns {@code NONE} if the client can use this partition on this broker. */
    static Errors error(ShareLeader leader, ApiContext context, Partition partition) {
        var topic = leader.image().topic(partition.topicId());
        if (topic.isEmpty()) {
            return Errors.UNKNOWN_TOPIC_ID;
        }
        if (!context.allows(AclOperation.READ, ResourceType.TOPIC, topic.get().name())) {
            return Errors.TOPIC_AUTHORIZATION_FAILED;
        }
        return topic.get().partition(partition.number()).isEmpty() ? Errors.UNKNOWN_TOPIC_OR_PARTITION
                : leader.leaderError(new TopicIdPartition(partition.topicId(), partition.number(), topic.get().name()));
    }

    /** Tells a client where the leaders are, so that it need not ask for metadata first (KIP-951). */
    record OtherLeaders(MetadataImage image, ApiContext context, List<Node> nodes) {
        OtherLeaders(MetadataImage image, ApiContext context) {
            this(image, context, new ArrayList<>());
        }

        /** If this broker is not the leader, passes on the id and the epoch of that, and adds it to the nodes. */
        void after(Errors error, Partition partition, BiConsumer<Integer, Integer> leader) {
            if (error == Errors.NOT_LEADER_OR_FOLLOWER) {
                var known = image.partition(partition.topicId(), partition.number()).flatMap(image::partition);
                leader.accept(known.map(PartitionRecord::leader).orElse(-1), known.map(PartitionRecord::leaderEpoch).orElse(-1));
                known.flatMap(found -> image.broker(found.leader())).flatMap(broker -> broker.endpoint(context.listenerName())
                        .map(at -> new Node(broker.id(), at.host(), at.port(), broker.rack())))
                        .filter(node -> !nodes.contains(node)).ifPresent(nodes::add);
            }
        }
    }
}

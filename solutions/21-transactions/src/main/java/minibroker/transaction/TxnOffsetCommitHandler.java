package minibroker.transaction;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import minibroker.group.GroupCoordinator;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataImage.Topic;
import minibroker.offset.CoordinatorRecord.OffsetCommit;
import minibroker.offset.OffsetAndMetadata;
import minibroker.offset.OffsetSettings;
import minibroker.offset.OffsetsHandler;
import minibroker.runtime.Clock;
import minibroker.wire.ApiContext;
import minibroker.wire.ApiHandler;
import minibroker.wire.Responder;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.TxnOffsetCommitRequest;
import org.apache.kafka.common.requests.TxnOffsetCommitResponse;

/**
 * Answers TxnOffsetCommit, with which a producer makes the offsets of its input a part of its transaction. The request goes to
 * the coordinator of the group, which also rejects it if the consumer has lost its partitions (KIP-447).
 */
public final class TxnOffsetCommitHandler implements ApiHandler {
    private static final int FIRST_VERSION_WITH_ABORTABLE = 4;

    private final Clock clock;
    private final Supplier<MetadataImage> image;
    private final GroupCoordinator groups;
    private final OffsetsHandler plainCommits;
    private final PendingOffsets pending;
    private final Verification verification;

    public TxnOffsetCommitHandler(Clock clock, Supplier<MetadataImage> image, GroupCoordinator groups,
            OffsetsHandler plainCommits, PendingOffsets pending, Verification verification) {
        this.clock = clock;
        this.image = image;
        this.groups = groups;
        this.plainCommits = plainCommits;
        this.pending = pending;
        this.verification = verification;
    }

    @Override
    public void handle(ApiContext context, AbstractRequest body, Responder reply) {
        var request = ((TxnOffsetCommitRequest) body).data();
        var byId = TxnOffsetCommitResponse.useTopicIds(context.apiVersion());
        var answer = TxnOffsetCommitResponse.newBuilder(byId);
        var accepted = new LinkedHashMap<TopicIdPartition, OffsetCommit>();
        for (var asked : request.topics()) {
            var topic = byId ? image.get().topic(asked.topicId()) : image.get().topic(asked.name());
            var name = topic.map(Topic::name).orElse(asked.name());
            for (var each : asked.partitions()) {
                var partition = new TopicIdPartition(asked.topicId(), each.partitionIndex(), name);
                var error = plainCommits.commitError(context, name, topic, each.partitionIndex(), each.committedMetadata(), byId);
                if (error == Errors.NONE) {
                    accepted.put(partition, new OffsetCommit(request.groupId(), partition.topicPartition(), offsetOf(each)));
                } else {
                    answer.addPartition(asked.topicId(), name, each.partitionIndex(), error);
                }
            }
        }
        commit(context, request, List.copyOf(accepted.values()), reply, reply.guarded(error -> {
            accepted.keySet().forEach(each -> answer.addPartition(each.topicId(), each.topic(), each.partition(), error));
            reply.reply(answer.build());
        }));
    }

    private OffsetAndMetadata offsetOf(TxnOffsetCommitRequestPartition asked) {
        var metadata = Objects.requireNonNullElse(asked.committedMetadata(), "");
        return new OffsetAndMetadata(asked.committedOffset(), asked.committedLeaderEpoch(), metadata, clock.wallMs());
    }

    private void commit(ApiContext context, TxnOffsetCommitRequestData request, List<OffsetCommit> records, Responder reply,
            Consumer<Errors> then) {
        var refusal = refusal(context, request);
        if (refusal != Errors.NONE || records.isEmpty()) {
            then.accept(refusal);
            return;
        }
        var producer = new TransactionalProducer(request.transactionalId(), request.producerId(), request.producerEpoch());
        var partition = image.get().partition(OffsetSettings.TOPIC, pending.partitionOf(request.groupId())).orElseThrow();
        var adds = context.apiVersion() > TxnOffsetCommitRequest.LAST_STABLE_VERSION_BEFORE_TRANSACTION_V2;
        verification.verify(producer, List.of(partition), adds, reply, errorOf -> {
            var verified = errorOf.apply(partition);
            var error = verified != Errors.NONE ? verified : groupError(context, request, records);
            if (error == Errors.NONE) {
                pending.write(producer, request.groupId(), records, then);
            } else {
                var isTooNew = error == Errors.TRANSACTION_ABORTABLE && context.apiVersion() < FIRST_VERSION_WITH_ABORTABLE;
                then.accept(isTooNew ? Errors.INVALID_TXN_STATE : error);
            }
        });
    }

    private Errors refusal(ApiContext context, TxnOffsetCommitRequestData request) {
        if (!TransactionHandler.mayUse(context, request.transactionalId())) {
            return Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
        }
        return groups.accessError(context, AclOperation.READ, request.groupId());
    }

    /** Unlike a consumer, a producer need not name a member, and it may commit while the group waits for its assignment. */
    private Errors groupError(ApiContext context, TxnOffsetCommitRequestData request, List<OffsetCommit> records) {
        var availability = groups.availability(request.groupId());             // it may have changed during the verification
        if (availability != Errors.NONE) {
            return availability;
        }
        var generation = request.generationIdOrMemberEpoch();
        var group = groups.groupToCommit(request.groupId(), generation);
        if (group.isEmpty()) {
            return TxnOffsetCommitRequest.supportsGroupIdNotFoundError(context.apiVersion())
                    ? Errors.GROUP_ID_NOT_FOUND : Errors.ILLEGAL_GENERATION;
        }
        var error = group.get().commitError(request.memberId(), request.groupInstanceId(), generation,
                records.stream().map(OffsetCommit::partition).toList());
        var namesMember = generation >= 0 || !request.memberId().isEmpty() || request.groupInstanceId() != null;
        return namesMember && error != Errors.REBALANCE_IN_PROGRESS ? knownToClient(context, error) : Errors.NONE;
    }

    private static Errors knownToClient(ApiContext context, Errors error) {
        var isTooNew = error == Errors.STALE_MEMBER_EPOCH
                && !TxnOffsetCommitRequest.supportsStaleMemberEpochError(context.apiVersion());
        return isTooNew ? Errors.ILLEGAL_GENERATION : error;
    }
}

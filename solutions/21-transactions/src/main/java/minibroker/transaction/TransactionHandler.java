package minibroker.transaction;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import minibroker.group.CoordinatorTopic;
import minibroker.metadata.MetadataImage;
import minibroker.offset.OffsetSettings;
import minibroker.transaction.TransactionCoordinator.Addition;
import minibroker.wire.ApiContext;
import minibroker.wire.ApiHandler;
import minibroker.wire.Responder;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.AddOffsetsToTxnResponseData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTransaction;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnPartitionResult;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnPartitionResultCollection;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnResult;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnTopicResult;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AddOffsetsToTxnRequest;
import org.apache.kafka.common.requests.AddOffsetsToTxnResponse;
import org.apache.kafka.common.requests.AddPartitionsToTxnRequest;
import org.apache.kafka.common.requests.AddPartitionsToTxnResponse;
import org.apache.kafka.common.requests.EndTxnRequest;
import org.apache.kafka.common.requests.EndTxnResponse;
import org.apache.kafka.common.requests.InitProducerIdRequest;
import org.apache.kafka.common.requests.InitProducerIdResponse;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourceType;

/** Answers the requests of producers to their coordinator: InitProducerId, AddPartitionsToTxn, AddOffsetsToTxn and EndTxn. */
public final class TransactionHandler {
    private static final int FIRST_VERSION_WITH_FENCED = 2;
    private static final int FIRST_INIT_VERSION_WITH_FENCED = 4;
    private static final int FIRST_ADD_VERSION_OF_BROKERS = 4;
    private static final int FIRST_END_VERSION_WITH_EPOCH = 5;

    private final Supplier<MetadataImage> image;
    private final TransactionCoordinator coordinator;
    private final int offsetsPartitions;

    /** @param offsetsPartitions how many partitions {@code __consumer_offsets} will get if it does not exist yet */
    public TransactionHandler(Supplier<MetadataImage> image, TransactionCoordinator coordinator, int offsetsPartitions) {
        this.image = image;
        this.coordinator = coordinator;
        this.offsetsPartitions = offsetsPartitions;
    }

    static boolean mayUse(ApiContext context, String transactionalId) {
        return context.allows(AclOperation.WRITE, ResourceType.TRANSACTIONAL_ID, transactionalId);
    }

    static boolean mayWriteTo(ApiContext context, String topic) {
        return !Topic.isInternal(topic) && context.allows(AclOperation.WRITE, ResourceType.TOPIC, topic);
    }

    /** Returns the handler of InitProducerId. Requests that are invalid or have no transactional id go to {@code idempotent}. */
    public ApiHandler initProducerId(ApiHandler idempotent) {
        return (context, body, reply) -> {
            var request = ((InitProducerIdRequest) body).data();
            var producer = new TransactionalProducer(request.transactionalId(), request.producerId(), request.producerEpoch());
            if (request.transactionalId() == null || request.transactionalId().isEmpty()
                    || !mayUse(context, request.transactionalId()) || (producer.id() == -1) != (producer.epoch() == -1)) {
                idempotent.handle(context, body, reply);
                return;
            }
            coordinator.start(producer, request.transactionTimeoutMs(), reply, (error, next) ->
                    reply.reply(new InitProducerIdResponse(new InitProducerIdResponseData()
                            .setErrorCode(inVersion(context, FIRST_INIT_VERSION_WITH_FENCED, error).code())
                            .setProducerId(next.producerId()).setProducerEpoch(next.epoch()))));
        };
    }

    /** Answers AddPartitionsToTxn. Producers send the old versions, and brokers those that can name several transactions. */
    public void addPartitions(ApiContext context, AbstractRequest body, Responder reply) {
        var request = (AddPartitionsToTxnRequest) body;
        var data = new AddPartitionsToTxnResponseData();
        if (isFromProducer(context)) {
            add(context, request.normalizeRequest().data().transactions().iterator().next(), reply, result ->
                    reply.reply(new AddPartitionsToTxnResponse(data.setResultsByTopicV3AndBelow(result.topicResults()))));
        } else if (!context.allows(AclOperation.CLUSTER_ACTION, ResourceType.CLUSTER, Resource.CLUSTER_NAME)) {
            reject(body, Errors.CLUSTER_AUTHORIZATION_FAILED, reply);
        } else {
            Answers.<AddPartitionsToTxnTransaction, AddPartitionsToTxnResult>collect(reply, request.data().transactions(),
                    (each, then) -> add(context, each, reply, then), results -> {
                        data.resultsByTransaction().addAll(results.values());
                        reply.reply(new AddPartitionsToTxnResponse(data));
                    });
        }
    }

    private static boolean isFromProducer(ApiContext addPartitions) {
        return addPartitions.apiVersion() < FIRST_ADD_VERSION_OF_BROKERS;
    }

    /** Adds all partitions or none. */
    private void add(ApiContext context, AddPartitionsToTxnTransaction asked, Responder reply,
            Consumer<AddPartitionsToTxnResult> then) {
        var producer = new TransactionalProducer(asked.transactionalId(), asked.producerId(), asked.producerEpoch());
        var partitions = AddPartitionsToTxnRequest.getPartitions(asked.topics());
        Consumer<Function<TopicPartition, Errors>> answer = errorOf -> then.accept(
                result(asked, partitions, each -> inVersion(context, FIRST_VERSION_WITH_FENCED, errorOf.apply(each))));
        if (partitions.isEmpty() || partitions.stream().anyMatch(each -> refusal(context, producer, each).isPresent())) {
            answer.accept(each -> refusal(context, producer, each).orElse(Errors.OPERATION_NOT_ATTEMPTED));
        } else {
            var addition = isFromProducer(context) ? Addition.BY_PRODUCER : Addition.ofLeader(asked.verifyOnly());
            coordinator.add(producer, partitions, addition, reply, answer);
        }
    }

    /** Kafka's collections of partitions need quadratic time to grow, so each begins with room to spare. */
    private static AddPartitionsToTxnResult result(AddPartitionsToTxnTransaction asked, List<TopicPartition> partitions,
            Function<TopicPartition, Errors> errorOf) {
        var result = new AddPartitionsToTxnResult().setTransactionalId(asked.transactionalId());
        var byTopic = partitions.stream().distinct()
                .collect(Collectors.groupingBy(TopicPartition::topic, LinkedHashMap::new, Collectors.toList()));
        byTopic.forEach((topic, ofTopic) -> {
            var answers = new AddPartitionsToTxnPartitionResultCollection(ofTopic.size() + 1);
            ofTopic.forEach(each -> answers.add(new AddPartitionsToTxnPartitionResult().setPartitionIndex(each.partition())
                    .setPartitionErrorCode(errorOf.apply(each).code())));
            result.topicResults().add(new AddPartitionsToTxnTopicResult().setName(topic).setResultsByPartition(answers));
        });
        return result;
    }

    private Optional<Errors> refusal(ApiContext context, TransactionalProducer producer, TopicPartition partition) {
        if (isFromProducer(context) && !mayUse(context, producer.transactionalId())) {
            return Optional.of(Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED);
        }
        if (isFromProducer(context) && !mayWriteTo(context, partition.topic())) {
            return Optional.of(Errors.TOPIC_AUTHORIZATION_FAILED);
        }
        return image.get().partition(partition.topic(), partition.partition()).isPresent() ? Optional.empty()
                : Optional.of(Errors.UNKNOWN_TOPIC_OR_PARTITION);
    }

    /** Answers AddOffsetsToTxn: adds the partition of {@code __consumer_offsets} that stores the group. */
    public void addOffsets(ApiContext context, AbstractRequest body, Responder reply) {
        var request = ((AddOffsetsToTxnRequest) body).data();
        var producer = new TransactionalProducer(request.transactionalId(), request.producerId(), request.producerEpoch());
        var count = image.get().topic(OffsetSettings.TOPIC).map(topic -> topic.partitions().size()).orElse(offsetsPartitions);
        var partition = new TopicPartition(OffsetSettings.TOPIC, CoordinatorTopic.partitionFor(request.groupId(), count));
        if (!mayUse(context, request.transactionalId())) {
            reject(body, Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED, reply);
        } else if (!context.allows(AclOperation.READ, ResourceType.GROUP, request.groupId())) {
            reject(body, Errors.GROUP_AUTHORIZATION_FAILED, reply);
        } else {
            coordinator.add(producer, List.of(partition), Addition.BY_PRODUCER, reply, errorOf ->
                    reply.reply(new AddOffsetsToTxnResponse(new AddOffsetsToTxnResponseData()
                            .setErrorCode(inVersion(context, FIRST_VERSION_WITH_FENCED, errorOf.apply(partition)).code()))));
        }
    }

    /** Answers EndTxn as soon as the decision is committed. The markers follow. */
    public void end(ApiContext context, AbstractRequest body, Responder reply) {
        var request = ((EndTxnRequest) body).data();
        if (!mayUse(context, request.transactionalId())) {
            reject(body, Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED, reply);
            return;
        }
        var producer = new TransactionalProducer(request.transactionalId(), request.producerId(), request.producerEpoch());
        var raisesEpoch = context.apiVersion() >= FIRST_END_VERSION_WITH_EPOCH;
        coordinator.end(producer, request.committed(), raisesEpoch, reply, (error, next) ->
                reply.reply(new EndTxnResponse(new EndTxnResponseData()
                        .setErrorCode(inVersion(context, FIRST_VERSION_WITH_FENCED, error).code())
                        .setProducerId(next.producerId()).setProducerEpoch(next.epoch()))));
    }

    private static void reject(AbstractRequest request, Errors error, Responder reply) {
        reply.reply(request.getErrorResponse(0, error.exception()));
    }

    /** Old clients do not know {@code PRODUCER_FENCED} (KIP-588). */
    private static Errors inVersion(ApiContext context, int firstWithFenced, Errors error) {
        return error == Errors.PRODUCER_FENCED && context.apiVersion() < firstWithFenced ? Errors.INVALID_PRODUCER_EPOCH : error;
    }
}

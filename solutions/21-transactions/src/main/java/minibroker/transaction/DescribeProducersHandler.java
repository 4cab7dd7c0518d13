package minibroker.transaction;

import java.util.List;
import java.util.TreeMap;
import java.util.function.Supplier;
import minibroker.idempotence.KnownProducers;
import minibroker.metadata.MetadataImage;
import minibroker.wire.ApiContext;
import minibroker.wire.ApiHandler;
import minibroker.wire.Responder;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.DescribeProducersResponseData;
import org.apache.kafka.common.message.DescribeProducersResponseData.PartitionResponse;
import org.apache.kafka.common.message.DescribeProducersResponseData.ProducerState;
import org.apache.kafka.common.message.DescribeProducersResponseData.TopicResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.DescribeProducersRequest;
import org.apache.kafka.common.requests.DescribeProducersResponse;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Answers DescribeProducers: the producers of a partition, and where their open transactions begin. A tool finds a hanging
 * transaction by comparing this with the state of the coordinator (KIP-664).
 */
public final class DescribeProducersHandler implements ApiHandler {
    private final Supplier<MetadataImage> image;
    private final KnownProducers producers;
    private final TransactionalPartitions partitions;

    public DescribeProducersHandler(Supplier<MetadataImage> image, KnownProducers producers, TransactionalPartitions partitions) {
        this.image = image;
        this.producers = producers;
        this.partitions = partitions;
    }

    @Override
    public void handle(ApiContext context, AbstractRequest body, Responder reply) {
        var data = new DescribeProducersResponseData();
        for (var topic : ((DescribeProducersRequest) body).data().topics()) {
            data.topics().add(new TopicResponse().setName(topic.name()).setPartitions(
                    topic.partitionIndexes().stream().distinct().map(index -> describe(context, topic.name(), index)).toList()));
        }
        reply.reply(new DescribeProducersResponse(data));
    }

    private PartitionResponse describe(ApiContext context, String topic, int index) {
        var answer = new PartitionResponse().setPartitionIndex(index);
        if (!context.allows(AclOperation.READ, ResourceType.TOPIC, topic)) {
            return answer.setErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code());
        }
        var partition = image.get().partition(topic, index);
        var ifMissing = partition.isEmpty() ? Errors.UNKNOWN_TOPIC_OR_PARTITION : Errors.NOT_LEADER_OR_FOLLOWER;
        return partition.flatMap(partitions::hosted).map(hosted -> answer.setActiveProducers(active(partition.get(), hosted)))
                .orElseGet(() -> answer.setErrorCode(ifMissing.code()));
    }

    /** A producer with an open transaction is listed even if layer 20 has forgotten it. */
    private List<ProducerState> active(TopicIdPartition partition, PartitionTransactions transactions) {
        var byId = new TreeMap<Long, ProducerState>();
        producers.of(partition).forEach(each -> byId.put(each.id(), new ProducerState().setProducerEpoch(each.epoch())
                .setLastSequence(each.lastSequence()).setLastTimestamp(each.lastTimestampMs())));
        transactions.withOpenTransaction().forEach(each -> byId.computeIfAbsent(each.id(), id -> new ProducerState())
                .setProducerEpoch(each.epoch()).setLastTimestamp(each.lastTimestampMs())
                .setCurrentTxnStartOffset(each.firstOffset()));
        byId.forEach((id, state) -> state.setProducerId(id).setCoordinatorEpoch(transactions.producer(id).coordinatorEpoch()));
        return List.copyOf(byId.values());
    }
}

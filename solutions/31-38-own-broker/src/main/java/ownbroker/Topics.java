package ownbroker;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.DeleteTopicsResponseData.DeletableTopicResult;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.utils.Utils;

/** The topics, and the requests that change them. Each part of a request can fail alone. */
final class Topics {
    private static final int MAX_PARTITIONS = 1_000;
    private static final int BROKER_DECIDES = -1;
    /** Generously, what Java's objects take for a partition, and for each batch. */
    private static final long OVERHEAD_BYTES = 500;
    /** From this size on, Java may reserve up to twice the memory that an array needs. */
    private static final int LARGE_BYTES = 500_000;

    private final Map<String, List<Partition>> byName = new TreeMap<>();

    /** Returns the number of partitions, or 0 if there is no such topic. */
    int partitionCount(String topic) {
        return byName.getOrDefault(topic, List.of()).size();
    }

    Partition partition(String topic, int index) {
        if (index < 0 || index >= partitionCount(topic)) {
            throw Errors.UNKNOWN_TOPIC_OR_PARTITION.exception();
        }
        return byName.get(topic).get(index);
    }

    Set<String> names() {
        return byName.keySet();
    }

    CreateTopicsResponseData create(Request request) {
        var asked = request.data(CreateTopicsRequestData.class);
        var response = new CreateTopicsResponseData();
        for (var topic : asked.topics()) {
            var error = createOne(topic, asked.validateOnly());
            response.topics().add(new CreatableTopicResult()
                .setName(topic.name())
                .setErrorCode(error.code())
                .setErrorMessage(error == Errors.NONE ? null : error.message()));
        }
        return response;
    }

    /** Ignores the replication factor and the topic's settings. */
    private Errors createOne(CreatableTopic topic, boolean validateOnly) {
        var count = topic.numPartitions() == BROKER_DECIDES ? 1 : topic.numPartitions();
        var error = validate(topic.name(), count, names());
        if (error != Errors.NONE) {
            return error;
        }
        if (!validateOnly) {
            byName.put(topic.name(), Stream.generate(Partition::new).limit(count).toList());
        }
        return Errors.NONE;
    }

    /** Returns why a topic with this name and partition count can't be created, or NONE. */
    private static Errors validate(String name, int count, Set<String> existing) {
        if (!name.matches("[a-zA-Z0-9._-]{1,249}")) {
            return Errors.INVALID_TOPIC_EXCEPTION;
        } else if (existing.contains(name)) {
            return Errors.TOPIC_ALREADY_EXISTS;
        } else if (count < 1 || count > MAX_PARTITIONS) {
            return Errors.INVALID_PARTITIONS;
        }
        return Errors.NONE;
    }

    ProduceResponseData produce(Request request) {
        var response = new ProduceResponseData();
        for (var topic : request.data(ProduceRequestData.class).topicData()) {
            var results = new TopicProduceResponse().setName(topic.name());
            for (var partition : topic.partitionData()) {
                results.partitionResponses().add(append(topic.name(), partition));
            }
            response.responses().add(results);
        }
        return response;
    }

    private PartitionProduceResponse append(String topic, PartitionProduceData data) {
        var result = new PartitionProduceResponse().setIndex(data.index()).setLogStartOffset(0);
        try {
            var partition = partition(topic, data.index());
            return result.setBaseOffset(appendCopy(partition, (MemoryRecords) data.records()));
        } catch (ApiException e) {
            return result.setBaseOffset(-1).setErrorCode(Errors.forException(e).code());
        }
    }

    /** The parsed batch is a view of its request, and would keep all of that in the heap. */
    private static long appendCopy(Partition partition, MemoryRecords view) {
        var bytes = view == null ? new byte[0] : Utils.toArray(view.buffer());
        var endBefore = partition.endOffset();
        var offset = partition.append(MemoryRecords.readableRecords(ByteBuffer.wrap(bytes)));
        var cost = OVERHEAD_BYTES + bytes.length * (bytes.length < LARGE_BYTES ? 1 : 2);
        partition.heapBytes += offset == endBefore ? cost : 0;
        return offset;
    }

    /** Returns a random id, because a counter would begin again after each restart. */
    static InitProducerIdResponseData newProducerId() {
        var id = ThreadLocalRandom.current().nextLong(Long.MAX_VALUE);
        return new InitProducerIdResponseData().setProducerId(id);
    }

    DeleteTopicsResponseData delete(Request request) {
        var response = new DeleteTopicsResponseData();
        for (var name : request.data(DeleteTopicsRequestData.class).topicNames()) {
            var result = new DeletableTopicResult().setName(name);
            if (byName.remove(name) == null) {
                result.setErrorCode(Errors.UNKNOWN_TOPIC_OR_PARTITION.code());
            }
            response.responses().add(result);
        }
        return response;
    }

    /** Returns the request if it may enter the journal, which every node must then carry out. */
    Request admit(Request request) {
        if (request.body().data() instanceof CreateTopicsRequestData asked) {
            requireRoomFor(asked.topics().stream().mapToLong(this::bytesToCreate).sum());
        } else if (request.body().data() instanceof ProduceRequestData asked) {
            requireRoomFor(hasRetry(asked) ? 0 : request.bytes().length);
        }
        return request;
    }

    /** Throws if the topic lists the replicas of several partitions, because it would get one. */
    private long bytesToCreate(CreatableTopic topic) {
        if (topic.assignments().size() > 1) {
            throw Errors.INVALID_REPLICA_ASSIGNMENT.exception(
                "Every node stores every partition. Give only the number of partitions.");
        }
        var count = Math.min(Math.max(1, topic.numPartitions()), MAX_PARTITIONS);
        return names().contains(topic.name()) ? 0 : count * OVERHEAD_BYTES;
    }

    private boolean hasRetry(ProduceRequestData asked) {
        return asked.topicData().stream().anyMatch(topic ->
            topic.partitionData().stream().anyMatch(data -> isRetry(topic.name(), data)));
    }

    private boolean isRetry(String topic, PartitionProduceData data) {
        try {
            return partition(topic, data.index()).hasStored((MemoryRecords) data.records());
        } catch (ApiException invalid) {
            return false;
        }
    }

    /** Keeps half of the heap free for requests and responses. */
    private void requireRoomFor(long bytes) {
        var usedBytes = byName.values().stream().flatMap(List::stream)
            .mapToLong(partition -> OVERHEAD_BYTES + partition.heapBytes).sum();
        if (bytes > 0 && usedBytes + bytes > Runtime.getRuntime().maxMemory() / 2) {
            throw Errors.POLICY_VIOLATION.exception(
                "The broker's heap is full. Delete a topic, or give java a larger -Xmx.");
        }
    }
}

package ownbroker;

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

/** The topics, and the requests that change them. Each part of a request can fail alone. */
final class Topics {
    private static final int MAX_PARTITIONS = 1_000;
    private static final int BROKER_DECIDES = -1;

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
            return result.setBaseOffset(partition.append((MemoryRecords) data.records()));
        } catch (ApiException e) {
            return result.setBaseOffset(-1).setErrorCode(Errors.forException(e).code());
        }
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
}

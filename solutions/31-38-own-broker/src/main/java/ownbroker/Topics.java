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
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** The topics with their partitions, and the requests that change them. Each part of a request succeeds or fails alone. */
final class Topics {
    private static final int MAX_PARTITIONS = 1_000;
    private static final int BROKER_DECIDES = -1;

    private final Map<String, List<Partition>> partitions = new TreeMap<>();

    Set<String> names() {
        return partitions.keySet();
    }

    /** Returns 0 if there is no such topic. */
    int partitionCount(String topic) {
        return partitions.getOrDefault(topic, List.of()).size();
    }

    // tag::create[]
    CreateTopicsResponseData create(Request request) {
        var asked = request.data(CreateTopicsRequestData.class);
        var response = new CreateTopicsResponseData();
        for (var topic : asked.topics()) {
            var error = create(topic, asked.validateOnly());
            response.topics().add(new CreatableTopicResult().setName(topic.name()).setErrorCode(error.code())
                .setErrorMessage(error == Errors.NONE ? null : error.message()));
        }
        return response;
    }
    // end::create[]

    /** Ignores the replication factor and the topic's settings, because each node keeps all records for ever. */
    private Errors create(CreatableTopic topic, boolean validateOnly) {
        var count = topic.numPartitions() == BROKER_DECIDES ? 1 : topic.numPartitions();
        if (!topic.name().matches("[a-zA-Z0-9._-]{1,249}")) {
            return Errors.INVALID_TOPIC_EXCEPTION;
        } else if (partitions.containsKey(topic.name())) {
            return Errors.TOPIC_ALREADY_EXISTS;
        } else if (count < 1 || count > MAX_PARTITIONS) {
            return Errors.INVALID_PARTITIONS;
        }
        if (!validateOnly) {
            partitions.put(topic.name(), Stream.generate(Partition::new).limit(count).toList());
        }
        return Errors.NONE;
    }
    // since::32

    Partition partition(String topic, int index) {
        if (index < 0 || index >= partitionCount(topic)) {
            throw Errors.UNKNOWN_TOPIC_OR_PARTITION.exception();
        }
        return partitions.get(topic).get(index);
    }

    /** Returns a random id. A counter would have to survive restarts, or a new producer would be taken for an old one. */
    static InitProducerIdResponseData newProducerId() {
        return new InitProducerIdResponseData().setProducerId(ThreadLocalRandom.current().nextLong(Long.MAX_VALUE));
    }

    ProduceResponseData produce(Request request) {
        var response = new ProduceResponseData();
        for (var topic : request.data(ProduceRequestData.class).topicData()) {
            var results = topic.partitionData().stream().map(each -> append(topic.name(), each)).toList();
            response.responses().add(new TopicProduceResponse().setName(topic.name()).setPartitionResponses(results));
        }
        return response;
    }

    private PartitionProduceResponse append(String topic, PartitionProduceData data) {
        var result = new PartitionProduceResponse().setIndex(data.index()).setLogStartOffset(0);
        try {
            return result.setBaseOffset(partition(topic, data.index()).append((MemoryRecords) data.records()));
        } catch (ApiException e) {
            return result.setBaseOffset(-1).setErrorCode(Errors.forException(e).code());
        }
    }
    // end::32
}

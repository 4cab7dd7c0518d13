// since::34
package ownbroker;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponsePartition;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponseTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartition;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopic;
import org.apache.kafka.common.protocol.Errors;

/** How far each group has read. It is a part of the {@link State}, so it survives whatever the records survive. */
final class Offsets {
    /** The offset of a partition in which the group has committed nothing. With 0, it would read from the beginning. */
    private static final long NONE = -1;

    private record Key(String group, String topic, int partition) {
    }

    private final Topics topics;
    private final Map<Key, OffsetCommitRequestPartition> committed = new HashMap<>();

    Offsets(Topics topics) {
        this.topics = topics;
    }

    OffsetCommitResponseData commit(Request request) {
        var asked = request.data(OffsetCommitRequestData.class);
        var response = new OffsetCommitResponseData();
        for (var topic : asked.topics()) {
            var results = topic.partitions().stream().map(each -> commit(asked.groupId(), topic.name(), each)).toList();
            response.topics().add(new OffsetCommitResponseTopic().setName(topic.name()).setPartitions(results));
        }
        return response;
    }

    private OffsetCommitResponsePartition commit(String group, String topic, OffsetCommitRequestPartition offset) {
        var result = new OffsetCommitResponsePartition().setPartitionIndex(offset.partitionIndex());
        if (offset.partitionIndex() < 0 || offset.partitionIndex() >= topics.partitionCount(topic)) {
            return result.setErrorCode(Errors.UNKNOWN_TOPIC_OR_PARTITION.code());
        }
        committed.put(new Key(group, topic, offset.partitionIndex()), offset);
        return result;
    }

    OffsetFetchResponseData fetch(Request request) {
        var asked = request.data(OffsetFetchRequestData.class);
        var response = new OffsetFetchResponseData();
        partitionsOf(asked).forEach((topic, partitions) -> response.topics().add(new OffsetFetchResponseTopic().setName(topic)
            .setPartitions(partitions.stream().map(index -> fetch(new Key(asked.groupId(), topic, index))).toList())));
        return response;
    }

    /** A request without a list of topics asks for all that the group has committed. */
    private Map<String, List<Integer>> partitionsOf(OffsetFetchRequestData asked) {
        var partitions = new TreeMap<String, List<Integer>>();
        if (asked.topics() == null) {
            committed.keySet().stream().filter(key -> key.group().equals(asked.groupId()))
                .forEach(key -> partitions.computeIfAbsent(key.topic(), topic -> new ArrayList<>()).add(key.partition()));
        } else {
            asked.topics().forEach(topic -> partitions.put(topic.name(), topic.partitionIndexes()));
        }
        return partitions;
    }

    // tag::fetch[]
    private OffsetFetchResponsePartition fetch(Key key) {
        var result = new OffsetFetchResponsePartition().setPartitionIndex(key.partition());
        var offset = committed.get(key);
        return offset == null ? result.setCommittedOffset(NONE)
            : result.setCommittedOffset(offset.committedOffset()).setMetadata(offset.committedMetadata());
    }
    // end::fetch[]
}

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

/** How far each group has read. As part of the {@link State}, it is as safe as the records. */
final class Offsets {
    /** The offset of a partition in which the group has committed nothing. */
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
            var results = new OffsetCommitResponseTopic().setName(topic.name());
            for (var offset : topic.partitions()) {
                var key = new Key(asked.groupId(), topic.name(), offset.partitionIndex());
                results.partitions().add(commitOne(key, offset));
            }
            response.topics().add(results);
        }
        return response;
    }

    private OffsetCommitResponsePartition commitOne(Key key, OffsetCommitRequestPartition offset) {
        var result = new OffsetCommitResponsePartition().setPartitionIndex(key.partition());
        if (key.partition() < 0 || key.partition() >= topics.partitionCount(key.topic())) {
            return result.setErrorCode(Errors.UNKNOWN_TOPIC_OR_PARTITION.code());
        }
        committed.put(key, offset);
        return result;
    }

    OffsetFetchResponseData fetch(Request request) {
        var asked = request.data(OffsetFetchRequestData.class);
        var response = new OffsetFetchResponseData();
        partitionsOf(asked).forEach((topic, indexes) -> {
            var results = new OffsetFetchResponseTopic().setName(topic);
            for (var index : indexes) {
                results.partitions().add(fetchOne(new Key(asked.groupId(), topic, index)));
            }
            response.topics().add(results);
        });
        return response;
    }

    /** Tells a group where to continue in one partition. */
    private OffsetFetchResponsePartition fetchOne(Key key) {
        var result = new OffsetFetchResponsePartition().setPartitionIndex(key.partition());
        var offset = committed.get(key);
        if (offset == null) {
            return result.setCommittedOffset(NONE);
        }
        result.setMetadata(offset.committedMetadata());
        return result.setCommittedOffset(offset.committedOffset());
    }

    /** Returns the partitions by topic. A request without a list asks for all of its group. */
    private Map<String, List<Integer>> partitionsOf(OffsetFetchRequestData asked) {
        var byTopic = new TreeMap<String, List<Integer>>();
        if (asked.topics() != null) {
            asked.topics().forEach(topic -> byTopic.put(topic.name(), topic.partitionIndexes()));
            return byTopic;
        }
        for (var key : committed.keySet()) {
            if (key.group().equals(asked.groupId())) {
                byTopic.computeIfAbsent(key.topic(), any -> new ArrayList<>()).add(key.partition());
            }
        }
        return byTopic;
    }

    /** Removes their offsets, or a group would skip records of a new topic with the same name. */
    void forgetDeletedTopics() {
        committed.keySet().removeIf(key -> topics.partitionCount(key.topic()) == 0);
    }

    List<String> groupIds() {
        return committed.keySet().stream().map(Key::group).distinct().toList();
    }
}

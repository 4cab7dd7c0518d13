package brokerfromscratch.testkit.story;

import static brokerfromscratch.testkit.story.CoordinatorWords.member;
import static brokerfromscratch.testkit.story.CoordinatorWords.names;
import static brokerfromscratch.testkit.story.CoordinatorWords.orNothing;
import static brokerfromscratch.testkit.story.RequestWords.list;
import static brokerfromscratch.testkit.story.RequestWords.name;
import static brokerfromscratch.testkit.story.RequestWords.or;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiMessage;

/** The part of {@link RequestWords} for share groups. */
final class ShareWords {
    private static final List<String> VERBS = List.of("skips", "accepts", "releases", "rejects", "renews");

    private ShareWords() {
    }

    static String ofRequest(ApiMessage request) {
        if (request instanceof ShareGroupHeartbeatRequestData beat) {
            return beat.groupId() + ", " + member(beat.memberId()) + CoordinatorWords.heartbeatEpoch(beat.memberEpoch());
        } else if (request instanceof ShareFetchRequestData fetch) {
            return session(fetch.groupId(), fetch.shareSessionEpoch(), list(fetch.topics(), topic -> list(topic.partitions(),
                each -> partition(topic.topicId(), each.partitionIndex(), each.acknowledgementBatches().stream()
                    .flatMap(batch -> acknowledged(batch.firstOffset(), batch.lastOffset(), batch.acknowledgeTypes()))))));
        } else if (request instanceof ShareAcknowledgeRequestData done) {
            return session(done.groupId(), done.shareSessionEpoch(), list(done.topics(), topic -> list(topic.partitions(),
                each -> partition(topic.topicId(), each.partitionIndex(), each.acknowledgementBatches().stream()
                    .flatMap(batch -> acknowledged(batch.firstOffset(), batch.lastOffset(), batch.acknowledgeTypes()))))));
        }
        return "";
    }

    /** Describes a response without errors. That of an acknowledgement in a ShareFetch does not count as one. */
    static String ofSuccess(ApiMessage data) {
        if (data instanceof ShareGroupHeartbeatResponseData beat && beat.memberEpoch() > 0) {
            return "epoch " + beat.memberEpoch() + (beat.assignment() == null ? "" : ", shares "
                + orNothing(list(beat.assignment().topicPartitions(), each -> names(each.topicId(), each.partitions()))));
        } else if (data instanceof ShareFetchResponseData fetch) {
            return orNothing(list(fetch.responses(), topic -> list(topic.partitions(), each ->
                name("", topic.topicId(), each.partitionIndex()) + ": "
                    + (each.acknowledgeErrorCode() == 0 ? "" : or(each.acknowledgeErrorCode(), "") + ", ")
                    + orNothing(each.acquiredRecords().stream().map(range -> "locks "
                        + offsets(range.firstOffset(), range.lastOffset()) + " (delivery " + range.deliveryCount() + ")")
                        .collect(Collectors.joining(", "))))));
        }
        return "done";
    }

    private static String session(String group, int epoch, String partitions) {
        return group + sessionChange(epoch) + (partitions.isEmpty() ? "" : ", " + partitions);
    }

    private static String sessionChange(int epoch) {
        if (epoch == 0) {
            return " opens a session";
        }
        return epoch < 0 ? " closes its session" : "";
    }

    private static String partition(Uuid topic, int number, Stream<String> acknowledgements) {
        var words = acknowledgements.collect(Collectors.joining(", "));
        return name("", topic, number) + (words.isEmpty() ? "" : ": " + words);
    }

    /** A batch has one type for each offset, or one for all of them. */
    private static Stream<String> acknowledged(long first, long last, List<Byte> types) {
        var words = new ArrayList<String>();
        for (int from = 0, to = 1; to <= types.size(); to++) {
            if (to == types.size() || !types.get(to).equals(types.get(from))) {
                int type = types.get(from);
                words.add((type >= 0 && type < VERBS.size() ? VERBS.get(type) : "type " + type) + " "
                    + offsets(first + from, to == types.size() ? last : first + to - 1));
                from = to;
            }
        }
        return words.stream();
    }

    private static String offsets(long first, long last) {
        return first == last ? "" + first : first + "-" + last;
    }
}

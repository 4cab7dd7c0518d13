package brokerfromscratch.testkit.story;

import static brokerfromscratch.testkit.story.RequestWords.list;
import static brokerfromscratch.testkit.story.RequestWords.name;

import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.protocol.ApiMessage;

/** The part of {@link RequestWords} for the coordinators of groups and of transactions. */
final class CoordinatorWords {
    private static final int SHOWN_OF_ID = 6;

    private CoordinatorWords() {
    }

    static String ofRequest(ApiMessage request) {
        if (request instanceof FindCoordinatorRequestData find) {
            return find.key() + String.join("; ", find.coordinatorKeys());             // a version has one of the two
        } else if (request instanceof OffsetCommitRequestData commit) {
            return commit.groupId() + " in generation " + commit.generationIdOrMemberEpoch() + ", " + list(commit.topics(),
                topic -> list(topic.partitions(),
                    each -> name(topic.name(), topic.topicId(), each.partitionIndex()) + " at " + each.committedOffset()));
        } else if (request instanceof OffsetFetchRequestData fetch) {
            return fetch.groupId() + list(fetch.groups(), group -> group.groupId());
        } else if (request instanceof InitProducerIdRequestData init && init.transactionalId() != null) {
            return init.transactionalId();
        } else if (request instanceof TxnOffsetCommitRequestData commit) {
            return commit.transactionalId() + " for " + commit.groupId() + ", " + list(commit.topics(),
                topic -> list(topic.partitions(),
                    each -> name(topic.name(), topic.topicId(), each.partitionIndex()) + " at " + each.committedOffset()));
        } else if (request instanceof EndTxnRequestData end) {
            return end.transactionalId() + " in epoch " + end.producerEpoch() + (end.committed() ? ", commit" : ", abort");
        }
        return ofMember(request);
    }

    private static String ofMember(ApiMessage request) {
        if (request instanceof JoinGroupRequestData join) {
            return join.groupId() + ", " + (join.memberId().isEmpty() ? "a new member" : member(join.memberId()));
        } else if (request instanceof SyncGroupRequestData sync) {
            return member(sync.memberId(), sync.generationId())
                + (sync.assignments().isEmpty() ? "" : ", with a plan for " + sync.assignments().size());
        } else if (request instanceof HeartbeatRequestData heartbeat) {
            return member(heartbeat.memberId(), heartbeat.generationId());
        } else if (request instanceof LeaveGroupRequestData leave) {
            return leave.groupId() + ", "
                + (leave.members().isEmpty() ? member(leave.memberId()) : list(leave.members(), each -> member(each.memberId())));
        } else if (request instanceof ConsumerGroupHeartbeatRequestData beat) {
            return beat.groupId() + ", " + member(beat.memberId()) + heartbeatEpoch(beat.memberEpoch())
                + (beat.topicPartitions() == null ? ""
                    : ", has " + orNothing(list(beat.topicPartitions(), each -> names(each.topicId(), each.partitions()))));
        }
        return ShareWords.ofRequest(request);
    }

    static String heartbeatEpoch(int epoch) {
        if (epoch == 0) {
            return " joins";
        }
        return epoch < 0 ? " leaves" : " in epoch " + epoch;
    }

    /** Describes a response without errors. */
    static String ofSuccess(ApiMessage data) {
        if (data instanceof FindCoordinatorResponseData find) {
            return find.coordinators().isEmpty() ? "broker " + find.nodeId()
                : list(find.coordinators(), each -> "broker " + each.nodeId());
        } else if (data instanceof JoinGroupResponseData join) {
            return member(join.memberId(), join.generationId()) + ", led by " + member(join.leader()) + ", "
                + join.members().size() + " subscriptions";
        } else if (data instanceof SyncGroupResponseData sync) {
            return "an assignment of " + sync.assignment().length + " bytes";
        } else if (data instanceof ConsumerGroupHeartbeatResponseData beat && beat.memberEpoch() > 0) {
            return "epoch " + beat.memberEpoch() + (beat.assignment() == null ? "" : ", may have "
                + orNothing(list(beat.assignment().topicPartitions(), each -> names(each.topicId(), each.partitions()))));
        } else if (data instanceof OffsetFetchResponseData fetch) {
            return offsets(fetch);
        } else if (data instanceof InitProducerIdResponseData init) {
            return producer(init.producerId(), init.producerEpoch());
        } else if (data instanceof EndTxnResponseData end && end.producerId() >= 0) {
            return "done, now " + producer(end.producerId(), end.producerEpoch());
        }
        return ShareWords.ofSuccess(data);
    }

    private static String offsets(OffsetFetchResponseData fetch) {
        return orNothing(list(fetch.topics(), topic -> list(topic.partitions(),
                each -> topic.name() + "-" + each.partitionIndex() + " at " + each.committedOffset()))
            + list(fetch.groups(), group -> list(group.topics(), topic -> list(topic.partitions(),
                each -> name(topic.name(), topic.topicId(), each.partitionIndex()) + " at " + each.committedOffset()))));
    }

    private static String producer(long id, short epoch) {
        return "producer " + id + (epoch > 0 ? " in epoch " + epoch : "");
    }

    static String names(Uuid topic, List<Integer> partitions) {
        return list(partitions, partition -> name("", topic, partition));
    }

    static String orNothing(String words) {
        return words.isEmpty() ? "nothing" : words;
    }

    private static String member(String id, int generation) {
        return member(id) + " in generation " + generation;
    }

    /** The ends of ids differ more than their beginnings. */
    static String member(String id) {
        return "member " + id.substring(Math.max(0, id.length() - SHOWN_OF_ID));
    }
}

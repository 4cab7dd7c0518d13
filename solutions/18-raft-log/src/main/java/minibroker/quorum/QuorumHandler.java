package minibroker.quorum;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import minibroker.election.OffsetAndEpoch;
import minibroker.election.Vote;
import minibroker.metadata.LocalJournal;
import minibroker.segment.SegmentSlice;
import minibroker.wire.ApiContext;
import minibroker.wire.RequestTable;
import minibroker.wire.Responder;
import minibroker.wire.SliceRecords;
import org.apache.kafka.common.message.BeginQuorumEpochResponseData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.EpochEndOffset;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.FetchResponseData.LeaderIdAndEpoch;
import org.apache.kafka.common.message.FetchResponseData.SnapshotId;
import org.apache.kafka.common.message.FetchSnapshotResponseData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;
import org.apache.kafka.common.message.VoteResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.BeginQuorumEpochRequest;
import org.apache.kafka.common.requests.BeginQuorumEpochResponse;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.FetchSnapshotRequest;
import org.apache.kafka.common.requests.FetchSnapshotResponse;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.ProduceResponse;
import org.apache.kafka.common.requests.VoteRequest;
import org.apache.kafka.common.requests.VoteResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers the requests of the other nodes of the quorum, which come to the CONTROLLER listener.
 *
 * <p>Differs from Kafka: brokers send their changes of metadata as a Produce request to the metadata log itself, with the offset
 * at which the batch must be appended. Kafka has a request for each kind of change, and forwards those of clients.
 */
final class QuorumHandler {
    private static final Logger LOG = LoggerFactory.getLogger(QuorumHandler.class);

    private final RaftNode node;
    private final QuorumLog log;
    private final SnapshotFiles snapshots;
    private final SplitHistory split;
    private final Supplier<String> clusterId;
    private final Set<Integer> waiting = new TreeSet<>();         // followers whose Fetch waits for an answer

    /** @param clusterId the id of the cluster; "" until it is known */
    QuorumHandler(Supplier<String> clusterId, RaftNode node, QuorumLog log, SnapshotFiles snapshots, SplitHistory split) {
        this.clusterId = clusterId;
        this.node = node;
        this.log = log;
        this.snapshots = snapshots;
        this.split = split;
    }

    /** Adds the requests of the quorum to the table of the CONTROLLER listener. */
    RequestTable addTo(RequestTable table, DescribeQuorumHandler describe) {
        return table.put(ApiKeys.VOTE, this::vote)
                .put(ApiKeys.BEGIN_QUORUM_EPOCH, this::begin)
                .put(ApiKeys.FETCH, this::fetch)
                .put(ApiKeys.FETCH_SNAPSHOT, this::fetchSnapshot)
                .put(ApiKeys.PRODUCE, this::propose)
                .put(ApiKeys.DESCRIBE_QUORUM, describe);
    }

    /**
     * Rejects a node of another cluster, and returns true. It could otherwise replace the metadata of this one, for example if
     * the data directory of an earlier cluster is mounted by mistake.
     *
     * @param theirs null if the node has not joined a cluster yet
     */
    private boolean rejectsOtherCluster(String theirs, AbstractRequest request, Responder reply) {
        if (theirs == null || clusterId.get().isEmpty() || theirs.equals(clusterId.get())) {
            return false;
        }
        LOG.warn("rejecting a node of cluster {}; this is cluster {}", theirs, clusterId.get());
        reply.reply(request.getErrorResponse(0, Errors.INCONSISTENT_CLUSTER_ID.exception()));
        return true;
    }

    private void vote(ApiContext context, AbstractRequest request, Responder reply) {
        var data = ((VoteRequest) request).data();
        if (rejectsOtherCluster(data.clusterId(), request, reply)) {
            return;
        }
        var asked = data.topics().get(0).partitions().get(0);
        var question = new Vote.Request(asked.replicaId(), asked.replicaEpoch(),
                new OffsetAndEpoch(asked.lastOffset(), asked.lastOffsetEpoch()), asked.preVote());
        node.vote(question, reply.guarded(answer -> reply.reply(new VoteResponse(new VoteResponseData().setTopics(List.of(
                new VoteResponseData.TopicData().setTopicName(LocalJournal.PARTITION.topic()).setPartitions(List.of(
                        withMemory(new VoteResponseData.PartitionData()).setLeaderEpoch(answer.epoch())
                                .setLeaderId(answer.leaderId()).setVoteGranted(answer.granted())))))))));
    }

    private VoteResponseData.PartitionData withMemory(VoteResponseData.PartitionData answer) {
        var memory = new byte[] {(byte) node.memory().ordinal()};
        answer.unknownTaggedFields().add(new RawTaggedField(QuorumRequests.MEMORY_TAG, memory));
        return answer;
    }

    private void begin(ApiContext context, AbstractRequest request, Responder reply) {
        var data = ((BeginQuorumEpochRequest) request).data();
        if (rejectsOtherCluster(data.clusterId(), request, reply)) {
            return;
        }
        var news = data.topics().get(0).partitions().get(0);
        var answer = node.learn(news.leaderEpoch(), news.leaderId());
        var error = node.isLeftBehind() ? Errors.KAFKA_STORAGE_ERROR : Errors.NONE;        // then the controller fences this node
        reply.reply(new BeginQuorumEpochResponse(new BeginQuorumEpochResponseData().setTopics(List.of(
                new BeginQuorumEpochResponseData.TopicData().setTopicName(LocalJournal.PARTITION.topic()).setPartitions(List.of(
                        new BeginQuorumEpochResponseData.PartitionData().setLeaderEpoch(answer.epoch())
                                .setLeaderId(answer.leaderId()).setErrorCode(error.code())))))));
    }

    // ---- Fetch ----

    private void fetch(ApiContext context, AbstractRequest request, Responder reply) {
        var data = ((FetchRequest) request).data();
        if (rejectsOtherCluster(data.clusterId(), request, reply)) {
            return;
        }
        var asked = data.topics().get(0).partitions().get(0);
        var position = new FetchPosition(data.replicaState().replicaId(), asked.currentLeaderEpoch(),
                new OffsetAndEpoch(asked.fetchOffset(), asked.lastFetchedEpoch()), asked.highWatermark());
        if (node.leader() != null && position.epoch() == node.leader().epoch()
                && split.isProvenBy(asked, position.followerId())) {
            var nothingInCommon = LogMatch.diverging(OffsetAndEpoch.NONE);
            answer(new FetchAnswer(Errors.NONE, position.epoch(), node.nodeId(), LeaderState.UNKNOWN, nothingInCommon),
                    position, 0, reply);
            return;
        }
        waiting.add(position.followerId());
        reply.whenGone(() -> {
            waiting.remove(position.followerId());
            Optional.ofNullable(node.leader()).ifPresent(leader -> leader.disconnected(position.followerId()));
        });
        node.fetch(position, data.maxWaitMs(),
                reply.guarded(answer -> answer(answer, position, asked.partitionMaxBytes(), reply)));
    }

    private void answer(FetchAnswer answer, FetchPosition position, int maxBytes, Responder reply) {
        waiting.remove(position.followerId());
        var partition = new FetchResponseData.PartitionData().setErrorCode(answer.error().code())
                .setHighWatermark(answer.highWatermark()).setRecords(MemoryRecords.EMPTY)
                .setCurrentLeader(new LeaderIdAndEpoch().setLeaderId(answer.leaderId()).setLeaderEpoch(answer.epoch()));
        var slice = Optional.<SegmentSlice>empty();
        var end = answer.match().end();
        if (answer.match().kind() == LogMatch.Kind.DIVERGING) {
            partition.setDivergingEpoch(new EpochEndOffset().setEpoch(end.epoch()).setEndOffset(end.offset()));
        } else if (answer.match().kind() == LogMatch.Kind.SNAPSHOT) {
            partition.setSnapshotId(new SnapshotId().setEpoch(end.epoch()).setEndOffset(end.offset()));
        } else if (answer.error() == Errors.NONE) {
            slice = read(position.logEnd().offset(), maxBytes);
            slice.ifPresent(records -> partition.setRecords(new SliceRecords(records)));
        }
        var topic = new FetchableTopicResponse().setTopicId(LocalJournal.PARTITION.topicId()).setPartitions(List.of(partition));
        var sent = slice;
        reply.reply(FetchResponse.of(new FetchResponseData().setResponses(List.of(topic))),
                () -> sent.ifPresent(records -> records.file().release()));
    }

    /** Returns true if a Fetch of this follower is waiting for an answer, as it nearly always is. */
    boolean isWaiting(int follower) {
        return waiting.contains(follower);
    }

    /** If the disk fails, the follower gets no records, and asks again. */
    private Optional<SegmentSlice> read(long offset, int maxBytes) {
        try {
            return log.read(offset, maxBytes);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    // ---- snapshots and proposals ----

    private void fetchSnapshot(ApiContext context, AbstractRequest request, Responder reply) {
        var data = ((FetchSnapshotRequest) request).data();
        var asked = data.topics().get(0).partitions().get(0);
        if (node.leader() != null) {
            node.leader().requested(data.replicaId());
        }
        var id = new OffsetAndEpoch(asked.snapshotId().endOffset(), asked.snapshotId().epoch());
        var part = new FetchSnapshotResponseData.PartitionSnapshot().setIndex(0).setPosition(asked.position())
                .setSnapshotId(new FetchSnapshotResponseData.SnapshotId().setEndOffset(id.offset()).setEpoch(id.epoch()))
                .setUnalignedRecords(MemoryRecords.EMPTY);
        try {
            var bytes = ByteBuffer.allocate(Math.min(data.maxBytes(), QuorumRequests.MAX_FETCH_BYTES));
            part.setSize(snapshots.read(id, asked.position(), bytes));
            part.setUnalignedRecords(MemoryRecords.readableRecords(bytes.flip()));
        } catch (IOException e) {
            part.setErrorCode(Errors.SNAPSHOT_NOT_FOUND.code());
        }
        reply.reply(new FetchSnapshotResponse(new FetchSnapshotResponseData().setTopics(List.of(
                new FetchSnapshotResponseData.TopicSnapshot()
                        .setName(LocalJournal.PARTITION.topic()).setPartitions(List.of(part))))));
    }

    private void propose(ApiContext context, AbstractRequest request, Responder reply) {
        var topic = ((ProduceRequest) request).data().topicData().iterator().next();
        var records = (MemoryRecords) topic.partitionData().get(0).records();
        var batch = records.batches().iterator().next();
        batch.ensureValid();
        var error = node.appendForAnother(batch.partitionLeaderEpoch(), batch.baseOffset(), records.buffer());
        var data = new ProduceResponseData();
        data.responses().add(new TopicProduceResponse().setTopicId(LocalJournal.PARTITION.topicId()).setPartitionResponses(
                List.of(new PartitionProduceResponse().setIndex(0).setErrorCode(error.code()))));
        reply.reply(new ProduceResponse(data));
    }
}

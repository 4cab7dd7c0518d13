package minibroker.quorum;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import minibroker.election.OffsetAndEpoch;
import minibroker.election.Vote;
import minibroker.metadata.LocalJournal;
import minibroker.runtime.Clock;
import minibroker.runtime.Environment;
import minibroker.runtime.EventLoop;
import minibroker.runtime.FrameHandler;
import minibroker.wire.PeerClient;
import minibroker.wire.PeerVersions;
import org.apache.kafka.common.message.BeginQuorumEpochResponseData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchRequestData.ReplicaState;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchSnapshotRequestData;
import org.apache.kafka.common.message.FetchSnapshotRequestData.PartitionSnapshot;
import org.apache.kafka.common.message.FetchSnapshotRequestData.SnapshotId;
import org.apache.kafka.common.message.FetchSnapshotRequestData.TopicSnapshot;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.VoteResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.BeginQuorumEpochRequest;
import org.apache.kafka.common.requests.BeginQuorumEpochResponse;
import org.apache.kafka.common.requests.DescribeQuorumRequest;
import org.apache.kafka.common.requests.DescribeQuorumResponse;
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
 * Sends requests to the other nodes of the quorum, in the form of Kafka's protocol. {@link QuorumHandler} answers them.
 *
 * <p>Votes, fetches, proposals and the questions of {@link ReadIndex} use connections of their own, because a fetch waits at the
 * leader until there is news, and a vote must not wait for anything.
 */
final class QuorumRequests {
    private static final Logger LOG = LoggerFactory.getLogger(QuorumRequests.class);
    static final int MEMORY_TAG = 10_000;                                // Kafka numbers its own tags from 0
    static final int MAX_WAIT_MS = 500;
    static final int MAX_FETCH_BYTES = 1 << 20;
    private static final int MAX_RESPONSE_BYTES = 100 << 20;             // a single batch may be larger than MAX_FETCH_BYTES

    private final int nodeId;
    private final SortedMap<Integer, InetSocketAddress> voters;
    private final Supplier<String> clusterId;
    private final SplitHistory split;
    private final int timeoutMs;
    private final Clock clock;
    private final UnreachableVoters unreachable = new UnreachableVoters();
    private final PeerClient votes;
    private final PeerClient fetches;
    private final PeerClient proposals;
    private final PeerClient reads;
    private QuorumObserver observer = QuorumObserver.NONE;

    /** @param clusterId the id of the cluster; "" until it is known */
    QuorumRequests(QuorumConfig config, Supplier<String> clusterId, SplitHistory split, Environment env, EventLoop loop) {
        this.split = split;
        this.clusterId = clusterId;
        this.nodeId = config.nodeId();
        this.voters = config.voters();
        this.timeoutMs = config.timeouts().fetchMs();
        this.clock = env.clock();
        this.votes = client(env, loop, "votes");
        this.fetches = client(env, loop, "fetches");
        this.proposals = client(env, loop, "proposals");
        this.reads = client(env, loop, "reads");
    }

    void observeWith(QuorumObserver newObserver) {
        observer = newObserver;
    }

    private PeerClient client(Environment env, EventLoop loop, String purpose) {
        return new PeerClient(loop, env.transport(), "quorum-" + nodeId + "-" + purpose, MAX_RESPONSE_BYTES);
    }

    /** Returns null before this node has joined a cluster. The receiver then accepts it. */
    private String clusterIdOrNull() {
        return clusterId.get().isEmpty() ? null : clusterId.get();
    }

    private <R extends AbstractResponse> void send(PeerClient client, int to, AbstractRequest.Builder<?> request,
            BiConsumer<R, IOException> whenDone) {
        send(client, to, PeerVersions.build(request), whenDone);
    }

    private <R extends AbstractResponse> void send(PeerClient client, int to, AbstractRequest request,
            BiConsumer<R, IOException> whenDone) {
        observer.sent(request.data().size(new ObjectSerializationCache(), request.version()));
        client.<R>send(voters.get(to), request, timeoutMs, (response, failure) -> {
            if (failure == null) {
                observer.received(response.data().size(new ObjectSerializationCache(), request.version()));
                unreachable.reached(to);
            } else {
                var address = voters.get(to).getHostString() + ":" + voters.get(to).getPort();
                unreachable.failed(to, address, failure.getCause().getMessage(), TimeUnit.NANOSECONDS.toMillis(clock.nanos()))
                        .ifPresent(LOG::warn);
            }
            whenDone.accept(response, failure);
        });
    }

    /** Asks for a vote. {@code whenAnswered} is not called if there is no response. */
    void vote(int voter, Vote.Request request, BiConsumer<Vote.Response, Memory> whenAnswered) {
        this.<VoteResponse>send(votes, voter, voteRequest(voter, request), (response, failure) -> {
            if (failure == null && response.data().errorCode() == Errors.NONE.code()) {
                VoteResponseData.PartitionData answer = response.data().topics().get(0).partitions().get(0);
                whenAnswered.accept(new Vote.Response(answer.leaderEpoch(), answer.leaderId(), answer.voteGranted()),
                        memory(answer));
            } else if (failure == null) {
                LOG.error("node {} does not let this one take part: {}", voter, Errors.forCode(response.data().errorCode()));
            }
        });
    }

    private VoteRequest.Builder voteRequest(int voter, Vote.Request request) {
        return new VoteRequest.Builder(VoteRequest.singletonRequest(LocalJournal.PARTITION.topicPartition(), clusterIdOrNull(),
                request.epoch(), request.candidateId(), request.logEnd().epoch(), request.logEnd().offset(), request.preVote())
                .setVoterId(voter));
    }

    private static Memory memory(VoteResponseData.PartitionData answer) {
        return answer.unknownTaggedFields().stream().filter(field -> field.tag() == MEMORY_TAG).findFirst()
                .map(field -> Memory.values()[field.data()[0]]).orElseThrow();
    }

    /** Tells a voter that {@code leaderId} leads in {@code epoch}. {@code whenDone} gets null if there is no response. */
    void announce(int voter, int epoch, int leaderId, BiConsumer<Vote.Response, Presence> whenDone) {
        var data = BeginQuorumEpochRequest.singletonRequest(
                LocalJournal.PARTITION.topicPartition(), clusterIdOrNull(), epoch, leaderId).setVoterId(voter);
        this.<BeginQuorumEpochResponse>send(votes, voter, new BeginQuorumEpochRequest.Builder(data), (response, failure) -> {
            if (failure == null && response.data().errorCode() == Errors.NONE.code()) {
                BeginQuorumEpochResponseData.PartitionData answer = response.data().topics().get(0).partitions().get(0);
                whenDone.accept(new Vote.Response(answer.leaderEpoch(), answer.leaderId(), false),
                        answer.errorCode() == Errors.KAFKA_STORAGE_ERROR.code() ? Presence.LEFT_BEHIND : Presence.PRESENT);
            } else {
                var isRefused = failure != null && FrameHandler.REFUSED.equals(failure.getCause().getMessage());
                whenDone.accept(null, isRefused ? Presence.REFUSED : Presence.PRESENT);
            }
        });
    }

    /** Fetches records. {@code whenDone} gets null if there is no response. The records are valid until it returns. */
    void fetch(int leader, FetchPosition position, BiConsumer<FetchAnswer, ByteBuffer> whenDone) {
        var partition = new FetchPartition().setPartition(0).setCurrentLeaderEpoch(position.epoch())
                .setFetchOffset(position.logEnd().offset()).setLastFetchedEpoch(position.logEnd().epoch())
                .setHighWatermark(position.highWatermark()).setPartitionMaxBytes(MAX_FETCH_BYTES);
        split.addTo(partition);
        var topic = new FetchTopic().setTopicId(LocalJournal.PARTITION.topicId()).setPartitions(List.of(partition));
        var data = new FetchRequestData().setClusterId(clusterIdOrNull())
                .setReplicaState(new ReplicaState().setReplicaId(position.followerId()))
                .setMaxWaitMs(MAX_WAIT_MS).setMaxBytes(MAX_FETCH_BYTES).setTopics(List.of(topic));
        var request = new FetchRequest(data, PeerVersions.of(ApiKeys.FETCH));
        this.<FetchResponse>send(fetches, leader, request, (response, failure) -> {
            if (failure != null || response.error() != Errors.NONE) {
                whenDone.accept(null, null);
            } else {
                var answer = response.data().responses().get(0).partitions().get(0);
                whenDone.accept(answer(answer), ((MemoryRecords) FetchResponse.recordsOrFail(answer)).buffer());
            }
        });
    }

    private static FetchAnswer answer(FetchResponseData.PartitionData answer) {
        var diverging = new OffsetAndEpoch(answer.divergingEpoch().endOffset(), answer.divergingEpoch().epoch());
        var snapshot = new OffsetAndEpoch(answer.snapshotId().endOffset(), answer.snapshotId().epoch());
        var match = snapshot.offset() >= 0 ? LogMatch.snapshot(snapshot)
                : diverging.offset() >= 0 ? LogMatch.diverging(diverging) : LogMatch.matching();
        return new FetchAnswer(Errors.forCode(answer.errorCode()), answer.currentLeader().leaderEpoch(),
                answer.currentLeader().leaderId(), answer.highWatermark(), match);
    }

    /**
     * Sends a batch to the leader; its header contains the expected offset and epoch. {@code whenDone} gets
     * {@code NETWORK_EXCEPTION} if there is no response.
     */
    void propose(int leader, ByteBuffer batch, Consumer<Errors> whenDone) {
        var records = new PartitionProduceData().setIndex(0).setRecords(MemoryRecords.readableRecords(batch));
        var data = new ProduceRequestData().setAcks((short) 1).setTimeoutMs(timeoutMs);
        data.topicData().add(
                new TopicProduceData().setTopicId(LocalJournal.PARTITION.topicId()).setPartitionData(List.of(records)));
        this.<ProduceResponse>send(proposals, leader, ProduceRequest.builder(data), (response, failure) ->
                whenDone.accept(failure != null ? Errors.NETWORK_EXCEPTION : Errors.forCode(
                        response.data().responses().iterator().next().partitionResponses().get(0).errorCode())));
    }

    /** Asks a leader for its high watermark and its epoch. The answer is empty if it is silent, or no longer leads. */
    void askHighWatermark(int leader, Consumer<Optional<OffsetAndEpoch>> whenDone) {
        var data = DescribeQuorumRequest.singletonRequest(LocalJournal.PARTITION.topicPartition());
        this.<DescribeQuorumResponse>send(reads, leader, new DescribeQuorumRequest.Builder(data), (response, failure) ->
                whenDone.accept(Optional.ofNullable(response).filter(each -> each.data().errorCode() == Errors.NONE.code())
                        .map(each -> each.data().topics().get(0).partitions().get(0))
                        .map(answer -> new OffsetAndEpoch(answer.highWatermark(), answer.leaderEpoch()))));
    }

    /**
     * Asks a voter for its epoch, with a pre-vote for epoch 0, which changes nothing there. The answer is empty if it is silent,
     * or may have forgotten a later epoch.
     */
    void askEpoch(int voter, Consumer<Optional<Integer>> whenDone) {
        var request = voteRequest(voter, new Vote.Request(nodeId, 0, OffsetAndEpoch.NONE, true));
        this.<VoteResponse>send(reads, voter, request, (response, failure) ->
                whenDone.accept(Optional.ofNullable(response).filter(each -> each.data().errorCode() == Errors.NONE.code())
                        .map(each -> each.data().topics().get(0).partitions().get(0))
                        .filter(answer -> memory(answer) == Memory.INTACT).map(VoteResponseData.PartitionData::leaderEpoch)));
    }

    /** Forwards a client's question about the quorum. {@code whenDone} gets null if there is no response. */
    void forward(int leader, DescribeQuorumRequest request, Consumer<DescribeQuorumResponse> whenDone) {
        var version = (short) Math.min(request.version(), PeerVersions.of(ApiKeys.DESCRIBE_QUORUM));     // both must know it
        var forwarded = new DescribeQuorumRequest.Builder(request.data()).build(version);
        this.<DescribeQuorumResponse>send(votes, leader, forwarded, (response, failure) -> whenDone.accept(response));
    }

    /** Fetches a snapshot from {@code position} on. {@code whenDone} gets a part, or null, and the size of all parts. */
    void fetchSnapshot(int leader, int epoch, OffsetAndEpoch snapshot, long position, ObjLongConsumer<ByteBuffer> whenDone) {
        var partition = new PartitionSnapshot().setPartition(0).setCurrentLeaderEpoch(epoch).setPosition(position)
                .setSnapshotId(new SnapshotId().setEndOffset(snapshot.offset()).setEpoch(snapshot.epoch()));
        var data = new FetchSnapshotRequestData().setReplicaId(nodeId).setMaxBytes(MAX_FETCH_BYTES).setTopics(List.of(
                new TopicSnapshot().setName(LocalJournal.PARTITION.topic()).setPartitions(List.of(partition))));
        this.<FetchSnapshotResponse>send(fetches, leader, new FetchSnapshotRequest.Builder(data), (response, failure) -> {
            if (failure != null || response.data().errorCode() != Errors.NONE.code()
                    || response.data().topics().get(0).partitions().get(0).errorCode() != Errors.NONE.code()) {
                whenDone.accept(null, 0);
            } else {
                var part = response.data().topics().get(0).partitions().get(0);
                whenDone.accept(((MemoryRecords) part.unalignedRecords()).buffer(), part.size());
            }
        });
    }
}

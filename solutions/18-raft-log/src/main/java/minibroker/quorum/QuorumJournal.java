package minibroker.quorum;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import minibroker.election.OffsetAndEpoch;
import minibroker.election.QuorumState;
import minibroker.log.LogDirectory;
import minibroker.log.LogSettings;
import minibroker.metadata.LocalJournal;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataJournal;
import minibroker.metadata.MetadataRecord;
import minibroker.metadata.MetadataRecordCodec;
import minibroker.runtime.Environment;
import minibroker.runtime.EventLoop;
import minibroker.runtime.Settings;
import minibroker.wire.ApiHandler;
import minibroker.wire.RequestTable;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The journal of a cluster with several brokers: a record is committed when it is on the disks of a majority.
 * {@link Proposer} brings changes into the log, {@link RaftNode} replicates it, and {@link CommittedMetadata} applies it.
 * {@link ReadIndex} finds out whether this node has applied all of it.
 *
 * <p>Loop thread only. Kafka: {@code RaftClient.prepareAppend} and {@code QuorumController}.
 */
public final class QuorumJournal implements MetadataJournal {
    private static final Logger LOG = LoggerFactory.getLogger(QuorumJournal.class);
    private static final long REMINDER_MS = 60_000;

    private final QuorumConfig config;
    private final Environment env;
    private final EventLoop loop;
    private final MetadataRecordCodec codec;
    private final QuorumLog log;
    private final RaftNode node;
    private final CommittedMetadata committed;
    private final QuorumHandler handler;
    private final Proposer proposer;
    private final ReadIndex readIndex;
    private final String directoryId;
    private final List<Runnable> whenCaughtUp = new ArrayList<>();
    private Consumer<MetadataImage> replace;
    private long joinOffset = LeaderState.UNKNOWN;      // the high watermark when this node joined
    private int reportedLeader = QuorumState.NOBODY;
    private int reportedEpoch;
    private Optional<String> lastObstacle = Optional.empty();
    private long nextWarningMs;
    private List<Presence> reportedPresences = List.of();
    private Runnable presenceListener = () -> {};

    private QuorumJournal(LogDirectory logs, MetadataRecordCodec codec, QuorumConfig config, Environment env, EventLoop loop)
            throws IOException {
        this.config = config;
        this.env = env;
        this.loop = loop;
        this.codec = codec;
        var directory = LocalJournal.PARTITION.topicPartition().toString();
        var snapshots = new SnapshotFiles(env.storage(), directory);
        var partition = logs.createIntact(LocalJournal.PARTITION, settings(config));
        this.log = new QuorumLog(partition, snapshots, env, loop, this::settle);
        this.committed = new CommittedMetadata(log, snapshots, new SnapshotCodec(codec), env, config.bytesBetweenSnapshots());
        var split = new SplitHistory(log, loop);
        this.node = new RaftNode(config, new QuorumRequests(config, logs::clusterId, split, env, loop),
                new QuorumStateFile(env.storage(), directory), log, committed, env, loop, this::progress);
        if (node.memory() == Memory.BLANK && log.end().offset() > 0 && !VotingRights.hasHistory(log.end())) {
            throw new IOException(env.storage().location() + " belongs to a single broker, which can't join a cluster. Its "
                    + "records are kept. Remove " + QuorumSettings.VOTERS.name() + ", and see \"Can I add or remove a broker?\" "
                    + "in OPERATIONS.md");
        }
        this.proposer = new Proposer(node, loop, env.random().nextLong() & Long.MAX_VALUE);
        this.readIndex = new ReadIndex(node, config, loop, committed::appliedOffset);
        this.handler = new QuorumHandler(logs::clusterId, node, log, snapshots, split);
        this.directoryId = logs.directoryId().toString();
    }

    /** Old records are removed by snapshots only, one segment at a time. */
    private static LogSettings settings(QuorumConfig config) {
        return LogSettings.from(Settings.of(LogSettings.ALL, Map.of()).with("retention.ms", "-1").with("retention.bytes", "-1")
                .with("internal.segment.bytes", Integer.toString(config.segmentBytes())));
    }

    private void settle() {
        node.settle();
    }

    /**
     * Opens the metadata log of this node. Nothing is sent before {@link #start}.
     *
     * @throws IOException if committed records are damaged or missing, or if the log is that of a single broker
     */
    public static QuorumJournal open(LogDirectory logs, MetadataRecordCodec codec, QuorumConfig config, Environment env,
            EventLoop loop) throws IOException {
        return new QuorumJournal(logs, codec, config, env, loop);
    }

    /** Adds the requests of the other nodes to the table of the CONTROLLER listener. */
    public RequestTable addTo(RequestTable table) {
        return handler.addTo(table, new DescribeQuorumHandler(node, config, false));
    }

    /** Returns the handler for the DescribeQuorum requests of clients. */
    public ApiHandler describeQuorum() {
        return new DescribeQuorumHandler(node, config, true);
    }

    /** Lets this node vote even if its disk is new and other nodes are missing. What only they have is lost. */
    public void confirmNewDisk() {
        node.rights().confirm();
    }

    /** Begins to take part in the quorum. */
    public void start() {
        loop.submit(node::settle);
    }

    // ---- for metrics ----

    /**
     * The state of this node at one moment.
     *
     * @param votedId       {@link QuorumState#NOBODY} if it has not voted in this epoch
     * @param highWatermark {@link LeaderState#UNKNOWN} until a leader has reported one
     */
    public record Status(QuorumState.Role role, int votedId, long highWatermark, OffsetAndEpoch logEnd) {}

    public Status status() {
        return new Status(node.state().role(), node.state().votedId(), node.knownHighWatermark(), log.end());
    }

    /** Tells {@code observer} what this node does from now on. There can be only one. */
    public void observeWith(QuorumObserver observer) {
        log.observeWith(observer);
        node.requests().observeWith(observer);
    }

    // ---- who leads ----

    @Override
    public int epoch() {
        return node.state().epoch();
    }

    /** Returns the leader as far as this node knows, or {@link QuorumState#NOBODY}. */
    public int leaderId() {
        return node.state().leaderId();
    }

    /** Returns true if this node leads, or follows a leader that has not been silent for the fetch timeout. */
    public boolean hasLeader() {
        return leaderId() != QuorumState.NOBODY && !node.state().isAsking();
    }

    /** Returns true if this node leads and its image holds everything that was committed before. */
    public boolean isLeader() {
        return node.leader() != null && node.leader().epochStartOffset() < committed.appliedOffset();
    }

    /** Calls {@code listener} when this node begins to lead, and when a {@link #presence} changes. There can be only one. */
    public void onPresenceChange(Runnable listener) {
        presenceListener = listener;
    }

    /**
     * Returns how long ago {@code voter} has sent its last request, in milliseconds; 0 while that waits here, and for ever if it
     * is no voter. Only on the leader.
     */
    public long silentMs(int voter) {
        if (voter == node.nodeId() || handler.isWaiting(voter)) {
            return 0;
        }
        var isVoter = config.voters().containsKey(voter);
        return isVoter ? node.nowMs() - node.leader().state().voter(voter).lastRequestMs() : Long.MAX_VALUE;
    }

    /** Returns what has happened since the last request of {@code voter}. Only on the leader. */
    public Presence presence(int voter) {
        return node.leader().presence(voter);
    }

    /** Returns true if this node's image is out of date, and stays so until its disk works again. */
    public boolean isLeftBehind() {
        return node.isLeftBehind();
    }

    private void reportLeader() {
        var leader = isLeader() || leaderId() != node.nodeId() ? leaderId() : QuorumState.NOBODY;
        if (leader != reportedLeader || epoch() != reportedEpoch) {
            reportedLeader = leader;
            reportedEpoch = epoch();
            if (leader != QuorumState.NOBODY) {
                LOG.info("node {} leads the quorum in epoch {}", leader, epoch());
            }
        }
    }

    /** Warns if this node has waited for the same thing for some seconds. A short wait is part of many first starts. */
    private void reportObstacle() {
        var obstacle = node.rights().obstacle(log.end(), directoryId);
        if (!obstacle.equals(lastObstacle)) {
            lastObstacle = obstacle;
            nextWarningMs = node.nowMs() + UnreachableVoters.PATIENCE_MS;
        } else if (obstacle.isPresent() && node.nowMs() >= nextWarningMs) {
            nextWarningMs = node.nowMs() + REMINDER_MS;
            LOG.warn(obstacle.get());
        }
    }

    private void reportPresences() {
        var presences = isLeader() ? config.voters().keySet().stream().map(this::presence).toList() : List.<Presence>of();
        if (!presences.equals(reportedPresences)) {
            reportedPresences = presences;
            loop.submit(presenceListener);
        }
    }

    // ---- committed records ----

    @Override
    public void onReplaced(Consumer<MetadataImage> replace) {
        this.replace = replace;
    }

    /** Sets the receiver of the committed records. There can be only one, and it must be set before {@link #start}. */
    @Override
    public void onCommitted(BiConsumer<MetadataRecord, Long> apply) {
        committed.subscribe(replace, apply, proposer::batchApplied);
    }

    @Override
    public void whenCaughtUp(Runnable then) {
        whenCaughtUp.add(then);
    }

    @Override
    public void whenCurrent(Runnable then) {
        readIndex.whenCurrent(then);
    }

    /** Called after each event of the quorum. */
    private void progress() {
        if (joinOffset == LeaderState.UNKNOWN) {
            joinOffset = node.knownHighWatermark();
        }
        if (!committed.applySome()) {
            loop.submit(this::progress);
        } else if (joinOffset != LeaderState.UNKNOWN && committed.appliedOffset() >= joinOffset) {
            var waiting = List.copyOf(whenCaughtUp);
            whenCaughtUp.clear();
            waiting.forEach(Runnable::run);
        }
        reportLeader();
        reportObstacle();
        reportPresences();
        proposer.progress(committed.appliedOffset());
        readIndex.progress();
    }

    // ---- proposals ----

    @Override
    public void propose(int controllerEpoch, List<MetadataRecord> atomically, Consumer<Errors> whenCommitted) {
        if (controllerEpoch == epoch()) {
            proposer.propose(committed.appliedOffset(), atomically.stream().map(codec::encode).toList(), whenCommitted);
        } else {
            loop.submit(() -> whenCommitted.accept(Errors.NOT_CONTROLLER));
        }
    }
}

package brokerfromscratch.playground.replication;

import static brokerfromscratch.playground.replication.NodeIds.NONE;

import brokerfromscratch.playground.replication.ClusterScene.Node;
import brokerfromscratch.playground.replication.ClusterScene.State;
import brokerfromscratch.recording.Logs.Entry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import minibroker.Broker;
import minibroker.BrokerConfig;
import minibroker.log.LogOffsets;
import minibroker.log.PartitionLog;
import minibroker.metadata.MetadataImage;
import minibroker.quorum.QuorumSettings;
import minibroker.simulator.SimNode;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** One of the three machines, with its broker. It remembers what the broker last showed, because a dead one cannot be asked. */
final class Machine {
    static final int CLIENT_PORT = 9092;
    static final int SESSION_TIMEOUT_MS = 3_000;
    static final int LONGEST_LAG_MS = 4_000;
    private static final long FOR_EVER_MS = 1_000_000_000;
    private static final String SEGMENT = Readings.PARTITION + "/00000000000000000000.log";

    final int id;
    final SimNode node;
    private final BrokerConfig config;
    private Broker broker;
    private boolean isReady;
    private State fault;                                   // null unless it is killed, paused or without power
    private LogOffsets offsets;                            // of the entries
    private int epoch;                                     // in which they were read
    private List<Entry> entries = List.of();
    private List<Entry> kept = List.of();

    /** The simulation gives the address 10.0.0.N to its N-th machine, so the brokers must be the first ones. */
    Machine(int id, SimNode node) {
        this.id = id;
        this.node = node;
        var settings = new TreeMap<String, String>();
        settings.put("node.id", Integer.toString(id));
        settings.put("controller.quorum.voters", "1@10.0.0.1:9093,2@10.0.0.2:9093,3@10.0.0.3:9093");
        settings.put("listeners", "PLAINTEXT://10.0.0." + id + ":" + CLIENT_PORT + ",CONTROLLER://10.0.0." + id + ":9093");
        settings.put("controller.listener.names", "CONTROLLER");
        settings.put("log.dirs", "on-a-simulated-disk");
        settings.put("broker.session.timeout.ms", Integer.toString(SESSION_TIMEOUT_MS));
        settings.put("replica.lag.time.max.ms", Integer.toString(LONGEST_LAG_MS));
        settings.put("replica.socket.timeout.ms", "3000");
        // Broker 3 is the first to ask for votes. So a game begins with a controller that is not also the leader.
        settings.put("controller.quorum.election.backoff.max.ms", id == 3 ? "10" : "400");
        // The games behind saved links depend on each message of the first election.
        settings.put("controller.quorum.first.election.unanimous", "false");
        config = BrokerConfig.of(settings);
        node.disk().keepOnlyForced();
    }

    void start() {
        fault = null;
        isReady = false;
        offsets = null;
        node.boot(booted -> {
            try {
                broker = Broker.start(node.env(), node.loop(), config, started -> isReady = true);
                broker.trustOwnMetadata();                 // the only admin request creates the topic, before the game begins
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    /** Makes the topic's folder survive a power cut, as in a topic that is older than a few seconds. */
    void forceFolders() {
        try {
            node.disk().forceDirectory("");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void kill() {
        fault = State.KILLED;
        node.kill();
    }

    void losePower() {
        fault = State.WITHOUT_POWER;
        if (node.isUp()) {
            node.losePower();
        } else {
            node.disk().losePower();                       // the process is dead, but its machine still had its writes in memory
        }
        node.disk().plugIn();
        kept = readSegment();
        node.disk().kill();
    }

    void pause() {
        fault = State.PAUSED;
        node.pause(FOR_EVER_MS);
    }

    void resume() {
        fault = null;
        node.resume();
    }

    State state() {
        if (fault != null) {
            return fault;
        }
        return isReady ? State.RUNNING : State.STARTING;
    }

    /** Returns what the broker knows about the cluster, or knew when it died. */
    MetadataImage image() {
        return broker.image();
    }

    /** Returns how long this node waits for the controller before it looks for another one. */
    int fetchTimeoutMs() {
        return config.settings().get(QuorumSettings.FETCH_TIMEOUT_MS);
    }

    /** Looks at the broker, and changes nothing in it. */
    Node look(TopicIdPartition partition, boolean isFenced) {
        var hosted = node.isUp() && isReady ? broker.partitions().find(partition).orElse(null) : null;
        if (hosted != null) {
            var now = hosted.log().offsets();
            if (offsets == null || now.logEndOffset() != offsets.logEndOffset() || hosted.leaderEpoch() != epoch) {
                entries = read(hosted.log());
            }
            offsets = now;
            epoch = hosted.leaderEpoch();
            kept = entries;
        } else if (node.isUp()) {
            kept = readSegment();                          // a broker copies and truncates before it is ready
        }
        var leadsEpoch = hosted != null && hosted.leading() ? epoch : NONE;
        var highWatermark = offsets == null ? 0 : (int) offsets.highWatermark();
        return new Node(id, state(), leadsEpoch, isFenced, entries, highWatermark, kept);
    }

    boolean actsAsController() {
        return node.isUp() && broker.isController();
    }

    /** The records of a game fit into the first segment. */
    private List<Entry> readSegment() {
        if (!node.disk().exists(SEGMENT)) {
            return List.of();
        }
        try {
            var file = node.disk().open(SEGMENT);
            var bytes = ByteBuffer.allocate((int) file.size());
            file.read(bytes, 0);
            file.release();
            return Readings.in(MemoryRecords.readableRecords(bytes.flip()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<Entry> read(PartitionLog log) {
        var entries = new ArrayList<Entry>();
        try {
            for (long next = 0; next < log.offsets().logEndOffset(); next = entries.get(entries.size() - 1).offset() + 1) {
                var slice = log.read(next, Integer.MAX_VALUE, true, log.offsets().logEndOffset()).orElseThrow();
                var bytes = ByteBuffer.allocate(slice.size());
                slice.file().read(bytes, slice.position());
                slice.file().release();
                entries.addAll(Readings.in(MemoryRecords.readableRecords(bytes.flip())));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return entries;
    }
}

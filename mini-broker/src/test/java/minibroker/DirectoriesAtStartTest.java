package minibroker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import minibroker.log.AppendOrigin;
import minibroker.log.AtomicFile;
import minibroker.log.LogDirectory;
import minibroker.metadata.LocalJournal;
import minibroker.metadata.MetadataRecord.PartitionRecord;
import minibroker.metadata.MetadataRecord.TopicRecord;
import minibroker.metadata.OfflineReplicas.OfflineReplicasRecord;
import minibroker.metadata.OfflineReplicas.Replica;
import minibroker.record.BatchBuilder;
import minibroker.runtime.Storage;
import minibroker.simulator.SimDisk;
import minibroker.simulator.SimNode;
import minibroker.simulator.Simulation;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The start of a broker with several data directories")
class DirectoriesAtStartTest {
    private static final String MAIN = "0K7hBkpDRd2dxHqWQzqUfA";
    private static final String OTHER = "mBVp4ZrqSSCHpQ0W7J0kQA";

    private Simulation simulation = new Simulation(1);
    private SimNode node = simulation.addNode("node");
    private final SimDisk first = node.disk();
    private final SimDisk second = node.addDisk();
    private Broker broker;

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    @DisplayName("adds a directory although the power fails at any step, on the old disk or on the new one")
    void losesPower(int disk) {
        var crashed = true;
        for (int operation = 1; crashed; operation++) {
            simulation = new Simulation(operation);
            node = simulation.addNode("node");
            start(node.disk());
            node.kill();
            var added = node.addDisk();
            node.disks().get(disk).crashAt(operation, node::losePower);
            crashed = !start(added, node.disk());

            assertThat(crashed || operation > 5).isTrue();
            assertThat(start(added, node.disk())).isTrue();
            assertThat(broker.partitions().logs().directories()).extracting(LogDirectory::storage)
                    .containsExactly(node.disk(), added);
        }
    }

    @Test
    @DisplayName("reads the list of directories of version 3, also as an editor on Windows saves it")
    void sample() throws IOException {
        new AtomicFile(second, "meta.properties").replace("version=3\ncluster.id=c\nnode.id=1\ndirectory.id=" + MAIN + "\n");
        new AtomicFile(second, "log-dirs").replace("\uFEFF" + MAIN + " /disks/a\r\n" + OTHER + " /more disks/b\r\n\r\n");
        first.broken(true);

        assertThat(start(first, second)).isTrue();
        assertThat(broker.partitions().logs().offlineDirectories()).containsExactly(first.location(), "/more disks/b");
    }

    @Test
    @DisplayName("reads the offline replicas in the metadata of version 3")
    void sampleRecord() throws IOException {
        var bytes = HexFormat.of()
                .parseHex("23 00000002 00000001 0000000000000004 0000000000000005 00000007".replace(" ", ""));

        assertThat(MetadataRecords.codec().decode(ByteBuffer.wrap(bytes), 0))
                .isEqualTo(new OfflineReplicasRecord(2, List.of(new Replica(new Uuid(4, 5), 7))));
    }

    @Test
    @DisplayName("ends without its main directory, and does not take an empty one for it")
    void withoutMain() throws IOException {
        start(first, second);
        var empty = node.addDisk();

        assertThatThrownBy(() -> start(empty, second)).hasStackTraceContaining("the main data directory, last seen at");
        assertThat(empty.list("")).isEmpty();
    }

    @Test
    @DisplayName("ends if two directories come from different brokers, even with the same node.id")
    void ofAnotherBroker() {
        start(first);
        start(second);

        assertThatThrownBy(() -> start(first, second)).hasStackTraceContaining("do not belong together");
    }

    @Test
    @DisplayName("ends if two directories have the same log")
    void logTwice() throws IOException {
        start(first, second);
        var id = new Uuid(4, 5);
        var journal = broker.partitions().logs().directories().get(0).log(LocalJournal.PARTITION).orElseThrow();
        var batch = BatchBuilder.startingAt(0);
        Stream.of(new TopicRecord("readings", id), new PartitionRecord(id, 0, List.of(1), List.of(1), 1, 0, 0))
                .forEach(record -> batch.append(0, null, MetadataRecords.codec().encode(record)));
        journal.append(batch.build(), AppendOrigin.QUORUM, 0, 0);
        for (var disk : node.disks()) {
            disk.createDirectory("readings-0");
            new AtomicFile(disk, "readings-0/partition.metadata").replace("version: 0\ntopic_id: " + id + "\n");
        }

        assertThatThrownBy(() -> start(first, second)).hasStackTraceContaining("have the log readings-0");
    }

    @Test
    @DisplayName("keeps a directory online that rejects changes while it is full, but not when it has room")
    void fullDisk() {
        start(first, second);
        second.capacityBytes(0);
        second.broken(true);
        simulation.runFor(10_000);
        assertThat(broker.partitions().logs().offlineDirectories()).isEmpty();

        second.capacityBytes(1 << 30);
        simulation.runFor(10_000);
        assertThat(broker.partitions().logs().offlineDirectories()).containsExactly(second.location());
    }

    /** Starts the broker again, and returns false if it crashes. */
    private boolean start(Storage... disks) {
        var config = BrokerConfig.of(Map.of("node.id", "1", "log.dirs", "on-simulated-disks"));
        broker = null;
        node.kill();
        node.boot(running -> {
            try {
                Broker.start(running.env(), List.of(disks), running.loop(), config, ready -> broker = ready);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        simulation.runUntil(() -> broker != null || !node.isUp(), 60_000);
        return broker != null;
    }
}

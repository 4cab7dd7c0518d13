package minibroker.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.testkit.zookeeper.SteppedClient;
import brokerfromscratch.testkit.zookeeper.TemporaryZooKeeper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import minibroker.log.DerivedStateFactory;
import minibroker.log.LogDirectory;
import minibroker.log.LogDirectorySettings;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataRecord;
import minibroker.metadata.MetadataRecord.PartitionRecord;
import minibroker.metadata.MetadataRecord.TopicRecord;
import minibroker.metadata.MetadataRecordCodec;
import minibroker.runtime.DirectoryStorage;
import minibroker.runtime.Environment;
import minibroker.runtime.Settings;
import minibroker.runtime.SystemClock;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests layer 16. It is here and not in its module, because it needs the testkit's ZooKeeper. */
@DisplayName("A proposal to ZooKeeper")
class ZooKeeperJournalCheck {
    private final String place = TemporaryZooKeeper.newPlace();
    private final List<AutoCloseable> open = new ArrayList<>();

    @AutoClose
    private final SteppedClient shell = new SteppedClient(place);

    @TempDir
    private Path data;

    @AfterEach
    void closeAll() throws Exception {
        for (var each : open) {
            each.close();
        }
    }

    @Test
    @DisplayName("is in the image of another broker when that one is current, which takes no write")
    void current() throws IOException {
        var slow = new Writer(1);
        assertThat(new Writer(2).create("alarms", 1)).isEqualTo(Errors.NONE);

        assertThat(slow.currentImage().topics()).containsOnlyKeys("alarms");
        assertThat(slow.currentImage().topics()).containsOnlyKeys("alarms");
        assertThat(shell.read(Nodes.METADATA).version()).isOne();
    }

    @Test
    @Tag("long")
    @DisplayName("that was decided on an old image is rejected, after the new image was delivered")
    void conflict() throws IOException {
        var slow = new Writer(1);
        assertThat(new Writer(2).create("alarms", 1)).isEqualTo(Errors.NONE);

        assertThat(slow.create("readings", 1)).isEqualTo(Errors.INVALID_UPDATE_VERSION);
        assertThat(slow.image.topics()).containsOnlyKeys("alarms");
    }

    @Test
    @Tag("long")
    @DisplayName("is committed once if its response is lost, or if the session expires before")
    void lost() throws IOException {
        var writer = new Writer(1);
        writer.client.loseNextResult();
        assertThat(writer.create("readings", 1)).isEqualTo(Errors.NONE);
        writer.client.expire();
        assertThat(writer.create("alarms", 1)).isEqualTo(Errors.NONE);

        assertThat(shell.read(Nodes.METADATA).version()).isEqualTo(2);
    }

    @Test
    @Tag("long")
    @DisplayName("of an old controller is rejected, although its image is current")
    void fenced() throws IOException {
        var old = new Writer(1);
        old.epoch = 0;
        shell.write(Op.set(Nodes.CONTROLLER_EPOCH, "1", 0));

        assertThat(old.create("readings", 1)).isEqualTo(Errors.INVALID_UPDATE_VERSION);
        assertThat(old.epoch).isEqualTo(Nodes.NO_EPOCH);
        assertThat(shell.read(Nodes.METADATA).version()).isZero();
    }

    @Test
    @Tag("long")
    @DisplayName("restores readable nodes that somebody has deleted")
    void repair() throws IOException {
        var writer = new Writer(1);
        shell.write(Op.delete("/brokers/topics"));

        assertThat(writer.create("readings", 1)).isEqualTo(Errors.NONE);
        assertThat(writer.client.read("/brokers/topics/readings/partitions/0/state").text()).contains("\"leader\":1");
    }

    @Test
    @Tag("long")
    @DisplayName("is rejected if the image would not fit into one transaction, but not if only its readable nodes don't")
    void limit() throws IOException {
        var writer = new Writer(1);

        assertThat(writer.create("readings", 5_000)).isEqualTo(Errors.NONE);
        assertThat(writer.client.read("/brokers/topics/readings/partitions/999/state").text()).contains("\"leader\":1");
        assertThat(writer.create("alarms", 1_000)).isEqualTo(Errors.POLICY_VIOLATION);
    }

    private final class Writer implements ZooKeeperJournal.Member {
        final SteppedClient client = new SteppedClient(place);
        final ZooKeeperJournal journal;
        MetadataImage image;
        int epoch = Nodes.NO_EPOCH;

        Writer(int id) throws IOException {
            var env = new Environment(new SystemClock(), new Random(id), new DirectoryStorage(data.resolve("" + id)), null, null);
            var settings = LogDirectorySettings.from(Settings.of(LogDirectorySettings.ALL, Map.of()), id, "");
            var logs = LogDirectory.open(env, client.loop(), settings, DerivedStateFactory.NONE);
            open.add(client);
            open.add(logs::abandon);
            journal = new ZooKeeperJournal(client.loop(), client.zooKeeper(), ZooKeeperConfig.of(place, 1), logs,
                new MetadataNodes(new MetadataRecordCodec(), id), this);
            journal.onReplaced(next -> image = next);
            client.resultOf(then -> journal.whenCaughtUp(() -> then.accept(this)));
        }

        Errors create(String topic, int partitions) {
            var id = new Uuid(1, topic.hashCode());
            var records = new ArrayList<MetadataRecord>(List.of(new TopicRecord(topic, id)));
            var replicas = List.of(1, 2, 3);
            IntStream.range(0, partitions).forEach(i -> records.add(new PartitionRecord(id, i, replicas, replicas, 1, 0, 0)));
            return client.resultOf(then -> journal.propose(epoch, records, then));
        }

        MetadataImage currentImage() {
            return client.resultOf(then -> journal.whenCurrent(() -> then.accept(image)));
        }

        @Override
        public void register() {
            client.zooKeeper().tryEach(BrokerRegistration.SHARED_NODES);
        }

        @Override
        public boolean isRegistered() {
            return client.zooKeeper().isConnected();
        }

        @Override
        public int controllerEpoch() {
            return epoch;
        }

        @Override
        public void epochRejected(int rejected) {
            epoch = Nodes.NO_EPOCH;
        }

        @Override
        public void imageChanged() {}
    }
}

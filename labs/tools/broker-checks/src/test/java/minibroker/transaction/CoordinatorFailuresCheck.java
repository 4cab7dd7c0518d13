package minibroker.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import minibroker.idempotence.ProducerIds;
import minibroker.log.DerivedStateFactory;
import minibroker.log.LogDirectory;
import minibroker.log.LogDirectorySettings;
import minibroker.log.LogSettings;
import minibroker.metadata.ClusterMetadata;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataJournal;
import minibroker.metadata.MetadataRecord;
import minibroker.metadata.MetadataRecord.PartitionRecord;
import minibroker.metadata.MetadataRecord.TopicRecord;
import minibroker.offset.CoordinatorLog;
import minibroker.produce.Partitions;
import minibroker.record.Record;
import minibroker.runtime.Settings;
import minibroker.simulator.SimNode;
import minibroker.simulator.Simulation;
import minibroker.transaction.CoordinatedTransaction.Request;
import minibroker.wire.RequestGuard;
import minibroker.wire.Responder;
import minibroker.wire.testkit.CapturedResponse;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("An exception in the coordinator of transactions")
class CoordinatorFailuresCheck {
    private static final String ID = "loader";

    private final Simulation simulation = new Simulation(1);
    private final SimNode node = simulation.addNode("broker");
    private final List<String> events = new ArrayList<>();

    @BeforeEach
    void boot() {
        node.boot(booted -> {});
        simulation.runFor(1);
    }

    @Test
    @DisplayName("ends only its request if it's in a write or a decision, even one that had to wait")
    void endsItsRequest() {
        var withoutLog = new CoordinatedTransaction.Shared(node.loop(), node.env().clock(), null, null, null, null);
        var transaction = new CoordinatedTransaction(ID, withoutLog);
        transaction.replay(StoredTransaction.NEW.withProducerId(7));

        inLoop(() -> {
            transaction.submit(request("writes", stored -> TransactionStateMachine.start(stored.transaction())));
            transaction.submit(request("waits", stored -> {
                throw new IllegalStateException("planted by the test");
            }));
        });

        assertThat(events).containsExactly("writes failed", "waits failed");
    }

    @Test
    @DisplayName("isn't taken for a record that can't be parsed if it's in the replay")
    void leavesTheReplay() {
        var coordinator = new ArrayList<TransactionCoordinator>();
        inLoop(() -> coordinator.add(loadedCoordinator()));
        var producer = new TransactionalProducer(ID, -1, (short) -1);
        var tombstone = new Record(0, 0, ByteBuffer.wrap(TransactionRecordCodec.key(ID)), null, List.of());

        inLoop(() -> {
            for (int i = 0; i < 2; i++) {                       // the first waits for its producer id, the second for the first
                coordinator.get(0).start(producer, 1_000, new CapturedResponse(), (error, next) -> {
                    throw new IllegalStateException("planted by the test");
                });
            }
            assertThatThrownBy(() -> coordinator.get(0).replay(tombstone)).hasMessage("planted by the test");
        });
    }

    private TransactionCoordinator loadedCoordinator() {
        var home = new TopicIdPartition(new Uuid(7, 7), 0, TransactionSettings.TOPIC);
        var image = MetadataImage.EMPTY.with(new TopicRecord(home.topic(), home.topicId()))
                .with(new PartitionRecord(home.topicId(), 0, List.of(1), List.of(1), 1, 0, 0));
        try {
            var logs = LogDirectory.open(node.env(), node.loop(), LogDirectorySettings.defaults(1), DerivedStateFactory.NONE);
            var partitions = new Partitions(logs, topic -> LogSettings.DEFAULT, log -> {});
            var log = new CoordinatorLog(home.topic(), node.loop(), () -> image, partitions, null, 5_000);
            var coordinator = new TransactionCoordinator(node.loop(), node.env().clock(),
                    Settings.of(TransactionSettings.ALL, Map.of()), log, new ProducerIds(new ClusterMetadata(1, new Silent())),
                    null);
            partitions.leading(home, 0);
            log.leading(home, 0);
            return coordinator;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Request request(String name, Function<StoredTransaction, Decision> decide) {
        return new Request(decide, OptionalInt.empty(), false, new Guarded(failure -> events.add(name + " failed")),
                (error, producer) -> events.add(name + " got " + error));
    }

    private void inLoop(Runnable event) {
        node.loop().submit(event);
        simulation.runFor(200);
    }

    /** A journal that never commits. */
    private static final class Silent implements MetadataJournal {
        @Override
        public void propose(int controllerEpoch, List<MetadataRecord> atomically, Consumer<Errors> whenCommitted) {}

        @Override
        public void onCommitted(BiConsumer<MetadataRecord, Long> apply) {}

        @Override
        public int epoch() {
            return 0;
        }
    }

    private record Guarded(Consumer<Throwable> onFailure) implements Responder {
        @Override
        public void guard(Runnable step) {
            RequestGuard.attempt(step, onFailure);
        }

        @Override
        public void reply(AbstractResponse response) {}

        @Override
        public void reply(AbstractResponse response, Runnable whenSent) {}

        @Override
        public void noReply() {}

        @Override
        public void close(String why) {}
    }
}

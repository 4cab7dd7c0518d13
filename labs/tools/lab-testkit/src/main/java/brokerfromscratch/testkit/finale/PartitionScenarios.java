package brokerfromscratch.testkit.finale;

import static brokerfromscratch.testkit.finale.SimulatedBrokers.IDS;
import static brokerfromscratch.testkit.finale.SimulatedBrokers.PARTITION;
import static brokerfromscratch.testkit.finale.Trials.require;

import brokerfromscratch.testkit.SimProducer;
import brokerfromscratch.testkit.SimReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import minibroker.simulator.Simulation;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchResponse;

/** Failures of one replicated partition, at moments that a kill of a real process would hit only by luck. */
final class PartitionScenarios {
    private static final String SEGMENT = PARTITION + "/00000000000000000000.log";
    private static final int FETCH_VERSION = 12;

    private final SimulatedBrokers brokers = new SimulatedBrokers();
    private final Simulation simulation = brokers.simulation;
    private final SimProducer producer = new SimProducer(brokers.client(IDS), brokers.clients.env(), PARTITION);
    private final List<String> sent = new ArrayList<>();

    /** Begins with one record, which all replicas have. */
    PartitionScenarios() {
        send(1);
        awaitAcknowledgements();
        simulation.runFor(1_000);
    }

    void tornTail(Consumer<String> story) throws IOException {
        story.accept("A broker crashes twice. First its last batch lacks a byte, and then it has a wrong bit.");
        crash(bytes -> bytes.limit(bytes.limit() - 1));
        crash(bytes -> bytes.put(bytes.limit() - 2, (byte) (bytes.get(bytes.limit() - 2) ^ 1)));
        story.accept("Each time, it cut off exactly that batch, and copied it again.");
    }

    /** Writes a batch, and restarts a follower with a file that is damaged there. */
    private void crash(UnaryOperator<ByteBuffer> damage) throws IOException {
        var soundBytes = segment(3).length;
        send(1);
        brokers.await(() -> segment(3).length > soundBytes, "A batch was not copied");
        var torn = damage.apply(ByteBuffer.wrap(segment(3)));
        brokers.node(3).kill();
        brokers.node(3).disk().plugIn();
        var file = brokers.node(3).disk().open(SEGMENT);
        file.truncate(0);
        file.append(torn);
        file.release();
        brokers.start(3);
        brokers.await(() -> segment(3).length == soundBytes, "The file was not cut after its last sound batch");
        brokers.await(() -> Arrays.equals(segment(3), segment(1)), "The file did not become a copy of the leader's");
    }

    void waitingFetch(Consumer<String> story) {
        story.accept("A consumer waits for a record that a paused follower has not copied yet.");
        brokers.ask(1, SimReader.request(PARTITION, 1), FETCH_VERSION);         // without a record, it must end at its deadline
        var response = brokers.send(1, SimReader.request(PARTITION, 1).setMaxWaitMs(30_000), FETCH_VERSION);
        require(!simulation.runUntil(response::isDone, 1_000), "The Fetch was answered early, although there was no record.");
        brokers.node(2).pause(1_000);
        send(1);
        require(!simulation.runUntil(response::isDone, 1_000), "The Fetch was answered before the record was committed.");
        var resumedMs = simulation.nowMs();
        require(simulation.runUntil(response::isDone, 1_000), "The pause has ended, but the Fetch went on waiting.");
        var fetched = ((FetchResponse) response.join()).data().responses().get(0).partitions().get(0);
        require(FetchResponse.recordsSize(fetched) > 0, "The Fetch was answered without the record.");
        story.accept("Its Fetch was held, and answered %d ms after the pause.".formatted(simulation.nowMs() - resumedMs));
    }

    void missingFollower(Consumer<String> story) {
        story.accept("The follower that would be the next leader is cut off.");
        simulation.network().isolate(brokers.node(2));
        send(1);
        simulation.runFor(1_000);
        require(producer.acknowledgedCount() < sent.size(), "A record was acknowledged that this in-sync follower lacks.");
        awaitAcknowledgements();
        simulation.network().rejoin(brokers.node(2));
        simulation.runFor(30_000);
        require(brokers.inSync().contains(2), "The follower has returned, but is not in sync after 30 simulated seconds.");
        brokers.node(1).kill();
        requireEachOnce();
        story.accept("The producer had to wait until it was out of sync. It caught up, and took over with every record.");
    }

    void lostResponses(Consumer<String> story) {
        story.accept("A leader stores five batches, and dies before any response reaches the producer.");
        simulation.network().cutOneWay(brokers.node(1), brokers.clients);
        var before = segment(2).length;                     // of one batch
        send(5);
        brokers.await(() -> segment(2).length == before * sent.size(), "The five batches were not copied");
        brokers.node(1).kill();
        awaitAcknowledgements();
        requireEachOnce();
        story.accept("All five were sent again, and the next leader stored none twice.");
    }

    private void send(int batches) {
        for (int i = 0; i < batches; i++) {
            var value = Character.toString('a' + sent.size());
            sent.add(value);
            brokers.clients.loop().submit(() -> producer.send(List.of(value)));
        }
    }

    private void awaitAcknowledgements() {
        brokers.await(() -> producer.acknowledgedCount() == sent.size() || producer.fatalError() != Errors.NONE,
            "A record was not acknowledged");
        require(producer.fatalError() == Errors.NONE, "The producer was stopped with %s.", producer.fatalError());
    }

    private void requireEachOnce() {
        var reader = new SimReader(brokers.client(List.of(2)), PARTITION);
        simulation.runFor(30_000);
        var read = reader.records().stream().map(SimReader.Read::value).toList();
        require(read.equals(sent), "The producer has sent %s, but a consumer reads %s.", sent, read);
    }

    private byte[] segment(int broker) {
        try {
            var file = brokers.node(broker).disk().open(SEGMENT);
            var bytes = ByteBuffer.allocate((int) file.size());
            file.read(bytes, 0);
            file.release();
            return bytes.array();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

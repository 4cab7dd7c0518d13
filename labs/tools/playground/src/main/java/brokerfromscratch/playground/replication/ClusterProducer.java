package brokerfromscratch.playground.replication;

import static brokerfromscratch.playground.replication.NodeIds.NONE;

import brokerfromscratch.playground.replication.ClusterScene.Acknowledged;
import brokerfromscratch.playground.replication.ClusterScene.Attempt;
import brokerfromscratch.playground.replication.ClusterScene.Writes;
import brokerfromscratch.playground.replication.ClusterSetup.Option;
import brokerfromscratch.testkit.SimProducer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import minibroker.simulator.SimNode;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ProduceResponse;

/**
 * Sends one record at a time, and repeats it until a broker acknowledges it. Unlike {@code SimProducer}, it has the settings of
 * the game, goes where the metadata says, and keeps what it was told. Simplified: it has no {@code delivery.timeout.ms}.
 */
final class ClusterProducer {
    static final short PRODUCE_VERSION = 12;               // the newest that contains topic names instead of ids
    private static final int BROKER_TIMEOUT_MS = Route.REQUEST_TIMEOUT_MS - 500;

    private final SimNode node;
    private final Route route;
    private final ClusterSetup setup;
    private final long producerId;
    private final List<Acknowledged> acknowledged = new ArrayList<>();
    private short epoch;
    private int sequence;
    private int records;                                   // that the reader has sent
    private Attempt attempt = Attempt.NONE;
    private long waitsSinceMs;
    private long sentAtMs;

    ClusterProducer(SimNode node, Route route, ClusterSetup setup, long producerId) {
        this.node = node;
        this.route = route;
        this.setup = setup;
        this.producerId = producerId;
    }

    void send() {
        if (records++ == acknowledged.size()) {
            begin();
        }
    }

    private void begin() {
        waitsSinceMs = nowMs();
        attempt = new Attempt(route.leader(), 0, "");
        node.loop().submit(this::transmit);
    }

    private void transmit() {
        if (route.leader() == NONE) {
            route.findLeader(this::transmit);
            return;
        }
        var record = Readings.record(Readings.letter(acknowledged.size()), node.env().clock().wallMs());
        var batch = setup.isOn(Option.IDEMPOTENCE)
            ? MemoryRecords.withIdempotentRecords(Compression.NONE, producerId, epoch, sequence, record)
            : MemoryRecords.withRecords(Compression.NONE, record);
        var request = SimProducer.request(Readings.PARTITION, batch).setAcks((short) (setup.waitsForAll() ? -1 : 1))
            .setTimeoutMs(BROKER_TIMEOUT_MS);
        attempt = new Attempt(route.leader(), attempt.number() + 1, "");
        sentAtMs = nowMs();
        route.toLeader().ask(ApiKeys.PRODUCE, PRODUCE_VERSION, request, this::answered);
    }

    private void answered(Optional<AbstractResponse> response) {
        if (response.isEmpty()) {
            failed(timeLeftMs() > 0 ? Attempt.NO_CONNECTION : Attempt.NO_RESPONSE);
            return;
        }
        var result = ((ProduceResponse) response.get()).data().responses().iterator().next().partitionResponses().get(0);
        var error = Errors.forCode(result.errorCode());
        if (error == Errors.NONE) {
            acknowledge((int) result.baseOffset());
            return;
        }
        if (error == Errors.OUT_OF_ORDER_SEQUENCE_NUMBER) {    // the broker lacks earlier records; as in Kafka, start anew
            epoch++;
            sequence = 0;
        }
        failed(error.name());
    }

    private void failed(String why) {
        attempt = new Attempt(attempt.broker(), attempt.number(), why);
        route.findLeader(this::transmit);
    }

    private void acknowledge(int offset) {
        acknowledged.add(new Acknowledged(Readings.letter(acknowledged.size()), offset, attempt.broker(), attempt.number()));
        sequence++;
        attempt = Attempt.NONE;
        if (isWaiting()) {
            begin();
        }
    }

    boolean isWaiting() {
        return acknowledged.size() < records;
    }

    /** Returns how long the oldest record without an acknowledgement has been tried, or 0. */
    long waitedMs() {
        return isWaiting() ? nowMs() - waitsSinceMs : 0;
    }

    /** Returns the time until the last request times out. */
    long timeLeftMs() {
        return sentAtMs + Route.REQUEST_TIMEOUT_MS - nowMs();
    }

    Writes look() {
        return new Writes(records, List.copyOf(acknowledged), attempt, route.leader(), (int) waitedMs());
    }

    private long nowMs() {
        return node.env().clock().nanos() / 1_000_000;
    }
}

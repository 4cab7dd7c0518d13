package brokerfromscratch.checks.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import minibroker.log.AppendOrigin;
import minibroker.log.PartitionLog;
import minibroker.produce.Partitions.Hosted;
import minibroker.record.BatchBuilder;
import minibroker.simulator.Simulation;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableReplicaAssignment;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;

/** A topic of its own in a simulated cluster, which broker 2 copies from broker 1 under a throttle. */
final class ThrottledMove {
    private final SimulatedQueue operator;
    private final Simulation simulation;
    private final String topic;
    private final int partitions;
    private long bytesOnTheWire;

    ThrottledMove(SimulatedQueue operator, String topic, int partitions) {
        this.operator = operator;
        this.simulation = operator.cluster.simulation;
        this.topic = topic;
        this.partitions = partitions;
        var wanted = new CreatableTopic().setName(topic).setNumPartitions(-1).setReplicationFactor((short) -1);
        IntStream.range(0, partitions).forEach(number ->
                wanted.assignments().add(new CreatableReplicaAssignment().setPartitionIndex(number).setBrokerIds(List.of(1))));
        var request = new CreateTopicsRequestData().setTimeoutMs(3_000);
        request.topics().add(wanted);
        operator.ask(request);
        operator.await("the logs are open", () -> logs(1).count() == partitions);
    }

    /** Appends at least this many bytes, spread over all partitions. */
    void fill(long bytes, int batchBytes) {
        node(1).machine.loop().submit(() -> logs(1).forEach(log -> fill(log, bytes / partitions, batchBytes)));
        operator.await("the logs are filled", () -> bytesOn(1) >= bytes - partitions);
    }

    private void fill(PartitionLog log, long bytes, int batchBytes) {
        var nowMs = node(1).machine.env().clock().wallMs();
        try {
            while (log.sizeBytes() < bytes) {
                log.append(BatchBuilder.startingAt(0).append(nowMs, null, new byte[batchBytes]).build(),
                        AppendOrigin.CLIENT, 0, nowMs);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** @param sides "leader", "follower" or both, separated by a space */
    void throttle(String sides, int bytesPerSecond) {
        Stream.of(sides.split(" ")).forEach(side -> operator.ask(MoveRequests.throttle(topic, side, "*", bytesPerSecond)));
        simulation.runFor(2_000);
    }

    /** Returns when the first records have arrived. */
    void start() {
        simulation.network().loseFrames(frame -> {
            bytesOnTheWire += frame.from() == node(1).machine && frame.to() == node(2).machine ? frame.bytes().length : 0;
            return false;
        });
        operator.ask(MoveRequests.move(topic, partitions, List.of(1, 2)));
        assertThat(simulation.runUntil(() -> bytesOn(2) > 0, 5_000)).as("the first batch arrives").isTrue();
    }

    long copiedBytes() {
        return bytesOn(2);
    }

    /** Returns all that broker 1 has sent to broker 2 since the start, including headers and metadata. */
    long bytesOnTheWire() {
        return bytesOnTheWire;
    }

    private long bytesOn(int broker) {
        return logs(broker).mapToLong(PartitionLog::sizeBytes).sum();
    }

    private Stream<PartitionLog> logs(int broker) {
        return node(broker).broker().partitions().all().stream()
                .filter(hosted -> hosted.partition().topic().equals(topic) && hosted.log() != null).map(Hosted::log);
    }

    private ClusterNode node(int id) {
        return operator.cluster.nodes.get(id - 1);
    }
}

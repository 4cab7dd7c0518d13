package brokerfromscratch.checks.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.testkit.SimProducer;
import brokerfromscratch.testkit.SimReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import minibroker.log.LogReader;
import minibroker.log.PartitionLog;
import minibroker.produce.Partitions.Hosted;
import org.apache.kafka.common.protocol.Errors;

/**
 * What must be true of a cluster, whatever happens to it. The first three are checked all the time, the others at the end.
 *
 * <p>{@code committed} is the common history: all records that have been before the high watermark of any broker. Each broker's
 * log is compared with it as the high watermark moves, and from the beginning after each start of the broker.
 */
final class ClusterPromises {
    private static final int SOME_BYTES = 1 << 20;

    private final SimulatedCluster cluster;
    private final List<String> committed = new ArrayList<>();                  // by offset: the leader epoch and the value
    private final Map<Integer, Integer> leaders = new TreeMap<>();             // by leader epoch
    private final Map<Integer, Compared> compared = new TreeMap<>();           // by broker

    /** How far a log was compared. A broker opens another one after a start, or when the partition returns to it. */
    private record Compared(PartitionLog log, long endOffset) {}

    ClusterPromises(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    void check() {
        for (var node : cluster.nodes) {
            if (node.isReady()) {
                node.broker().partitions().all().stream().filter(hosted -> hosted.log() != null)
                        .filter(hosted -> hosted.partition().topicPartition().equals(SimulatedCluster.PARTITION))
                        .forEach(hosted -> check(node, hosted));
            }
        }
    }

    private void check(ClusterNode node, Hosted hosted) {
        if (hosted.leading()) {
            anEpochHasOneLeader(node, hosted.leaderEpoch());
        }
        var before = compared.get(node.id);
        var from = before == null || before.log() != hosted.log() ? 0 : before.endOffset();
        var highWatermark = hosted.log().offsets().highWatermark();
        committedRecordsStay(node, from, hosted.log());
        replicasAgree(node, from, highWatermark, hosted.log());
        compared.put(node.id, new Compared(hosted.log(), Math.max(from, highWatermark)));
    }

    private void anEpochHasOneLeader(ClusterNode node, int epoch) {
        var first = leaders.computeIfAbsent(epoch, newEpoch -> node.id);
        assertThat(node.id).as("leader of the partition in epoch %d", epoch).isEqualTo(first);
    }

    private static void committedRecordsStay(ClusterNode node, long comparedEnd, PartitionLog log) {
        assertThat(log.offsets().logEndOffset())
                .as("end of the log on %s, which had committed records before %d", node, comparedEnd)
                .isGreaterThanOrEqualTo(comparedEnd);
    }

    private void replicasAgree(ClusterNode node, long from, long highWatermark, PartitionLog log) {
        var reader = new LogReader(log, from, highWatermark);
        try {
            boolean isMore;
            do {
                isMore = reader.read(SOME_BYTES, (batch, records) -> records.forEach(record -> isInHistory(node, record.offset(),
                        batch.partitionLeaderEpoch() + ": " + StandardCharsets.UTF_8.decode(record.value()))));
            } while (isMore);
        } catch (IOException e) {
            throw new UncheckedIOException("the log of " + node + " cannot be read", e);
        }
    }

    private void isInHistory(ClusterNode node, long offset, String record) {
        if (offset == committed.size()) {
            committed.add(record);
        }
        assertThat(record).as("offset %d on %s", offset, node).isEqualTo(committed.get((int) offset));
    }

    // ---- when the faults have ended ----

    /** Waits until each broker has the same records, all are committed, and the producer has all acknowledgements. */
    void everythingIsInSyncAgain(long maxVirtualMs) {
        var isSettled = cluster.simulation.runUntil(
                () -> cluster.isInSync() && cluster.producer().filter(this::isSettled).isPresent(), maxVirtualMs);
        check();
        assertThat(isSettled).as("settled after %d virtual ms: %s", maxVirtualMs, this).isTrue();
    }

    private boolean isSettled(SimProducer producer) {
        return producer.fatalError() != Errors.NONE || producer.acknowledgedCount() == cluster.sent.size();
    }

    /** Each record that was sent is there once, in order, and at the offset that the producer was told. */
    void acknowledgedRecordsAreThere() {
        var producer = cluster.producer().orElseThrow();
        assertThat(producer.fatalError()).as("error that stopped the producer; %s", this).isEqualTo(Errors.NONE);
        var expected = IntStream.range(0, cluster.sent.size())
                .mapToObj(i -> new SimProducer.Acknowledged(i, cluster.sent.get(i))).toList();
        assertSame("acknowledged", producer.acknowledged(), expected);
        var values = committed.stream().map(record -> record.substring(record.indexOf(' ') + 1)).toList();
        assertSame("committed", values, cluster.sent);
    }

    /** A consumer that has read all the time has the same records as one that begins now. */
    void consumersSeeTheSame() {
        var late = new ArrayList<SimReader>();
        cluster.clients.loop().submit(() -> late.add(cluster.newConsumer()));
        cluster.simulation.runUntil(() -> !late.isEmpty() && hasReadAll(late.get(0)) && hasReadAll(cluster.consumer()), 60_000);
        var expected = IntStream.range(0, cluster.sent.size()).mapToObj(i -> new SimReader.Read(i, cluster.sent.get(i))).toList();
        assertSame("read in the end", late.get(0).records(), expected);
        assertSame("read all the time", cluster.consumer().records(), expected);
        assertThat(cluster.consumer().wasOutOfRange()).as("a broker has called its position out of range").isFalse();
    }

    private boolean hasReadAll(SimReader consumer) {
        return consumer.records().size() >= cluster.sent.size();
    }

    /** Reports only the first difference, because there are hundreds of records. */
    private static <T> void assertSame(String what, List<T> actual, List<T> expected) {
        var same = 0;
        while (same < Math.min(actual.size(), expected.size()) && actual.get(same).equals(expected.get(same))) {
            same++;
        }
        assertThat(actual.subList(same, Math.min(same + 3, actual.size())))
                .as("%s: %d of %d are correct, then", what, same, expected.size())
                .isEqualTo(expected.subList(same, Math.min(same + 3, expected.size())));
    }

    @Override
    public String toString() {
        var logs = cluster.nodes.stream()
                .map(node -> node + (node.isReady() ? " " + node.broker().partitions().all() : " is not ready"));
        return "%s; %d of %d acknowledged; %s".formatted(cluster.partition(),
                cluster.producer().map(SimProducer::acknowledgedCount).orElse(0), cluster.sent.size(), logs.toList());
    }
}

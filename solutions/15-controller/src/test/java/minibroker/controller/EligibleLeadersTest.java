package minibroker.controller;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import minibroker.epoch.LogHistory;
import minibroker.metadata.Candidates;
import minibroker.metadata.EligibleReplicas;
import minibroker.metadata.EligibleReplicas.CandidatesRecord;
import minibroker.metadata.LogEnd;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataRecord;
import minibroker.metadata.MetadataRecord.PartitionRecord;
import minibroker.metadata.MetadataRecord.RegisterBrokerRecord;
import minibroker.metadata.MetadataRecord.RemoveTopicRecord;
import minibroker.metadata.MetadataRecord.TopicRecord;
import minibroker.metadata.MetadataRecordCodec;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The candidates of a partition whose leader is the only in-sync replica")
class EligibleLeadersTest {
    private static final Uuid ID = new Uuid(7, 8);
    private static final List<Integer> ALL = List.of(3, 1, 2);

    private final Map<Integer, LogComparison> running = new TreeMap<>();
    private MetadataImage image = MetadataImage.EMPTY;
    private int minimum = 2;
    private long nowMs;

    @BeforeEach
    void twoBrokersLeave() {
        ALL.forEach(id -> commit(List.of(new RegisterBrokerRecord(id, 0, Map.of(), null))));
        commit(List.of(new TopicRecord("readings", ID), new PartitionRecord(ID, 0, ALL, ALL, 1, 0, 0)));
        commit(registration(3).leave());
        commit(registration(2).leave());
        assertThat(candidates()).isEqualTo(new Candidates(List.of(2), List.of()));
    }

    @Test
    @DisplayName("are compared by their logs if both have crashed")
    void bothCrash() {
        crash(1, new LogEnd(0, 40));
        assertThat(now().leader()).isEqualTo(LeaderElection.NOBODY);
        crash(2, new LogEnd(0, 50));
        assertThat(now().leader()).isEqualTo(2);
        assertThat(candidates()).isEqualTo(new Candidates(List.of(), List.of(1)));
    }

    @Test
    @DisplayName("report again after another crash")
    void crashAgain() {
        crash(1, new LogEnd(0, 60));
        crash(1, new LogEnd(0, 40));
        crash(2, new LogEnd(0, 50));
        assertThat(now().leader()).isEqualTo(2);
    }

    @Test
    @DisplayName("lose to another replica whose log contains theirs")
    void otherReplica() {
        start(3, new LogEnd(0, 70));
        crash(1, new LogEnd(0, 40));
        crash(2, new LogEnd(0, 50));

        assertThat(now().leader()).isEqualTo(3);
        assertThat(Recoveries.lastEpoch(image, ID, 0)).isEqualTo(now().leaderEpoch());
        commit(List.of(now().withIsr(ALL)));
        commit(of(3).due(image));
        assertThat(Recoveries.lastEpoch(image, ID, 0)).isNegative();
    }

    @Test
    @DisplayName("win against another replica that has a later epoch in place of their records")
    void divergedReplica() {
        start(3, new LogEnd(1, 70));
        crash(1, new LogEnd(0, 40));
        crash(2, new LogEnd(0, 50));

        assertThat(now().leader()).isEqualTo(2);
    }

    @Test
    @DisplayName("are compared with the running replicas in an unclean election, and forgotten after it")
    void unclean() {
        start(3, new LogEnd(0, 50));
        crash(1, new LogEnd(0, 40));
        commit(LeaderElection.unclean(image, now()));
        assertThat(LeaderElection.unclean(image, now())).isEmpty();
        report();

        assertThat(now().leader()).isEqualTo(3);
        assertThat(candidates()).isEqualTo(Candidates.NONE);
    }

    @Test
    @DisplayName("do not wait for ever for a running replica that does not report")
    void olderRelease() {
        commit(registration(3).join(Map.of(), null));
        crash(1, new LogEnd(0, 40));
        crash(2, new LogEnd(0, 50));
        assertThat(now().leader()).isEqualTo(LeaderElection.NOBODY);
        IntStream.range(0, 3).forEach(i -> report());

        assertThat(now().leader()).isEqualTo(2);
    }

    @Test
    @DisplayName("do not include a replica whose disk is lost, and are all replicas if that was the last of them")
    void lostDisk() {
        commit(EligibleLeaders.afterLoss(image, now(), 1));
        assertThat(now().isr()).isEmpty();
        assertThat(candidates()).isEqualTo(new Candidates(List.of(2), List.of()));
        commit(EligibleLeaders.afterLoss(image, now(), 2));

        assertThat(candidates()).isEqualTo(new Candidates(List.of(), ALL));
    }

    @Test
    @DisplayName("are removed by the leader when the minimum is lowered")
    void lowerMinimum() {
        assertThat(of(1).due(image)).isEmpty();
        minimum = 1;
        commit(of(1).due(image));
        assertThat(candidates()).isEqualTo(Candidates.NONE);
    }

    @Test
    @DisplayName("are part of a snapshot until their topic is deleted")
    void snapshot() {
        assertThat(MetadataImage.of(image.toRecords())).isEqualTo(image);
        commit(List.of(new RemoveTopicRecord(ID)));
        commit(of(3).due(image));
        assertThat(EligibleReplicas.in(image).all()).isEmpty();
    }

    @Test
    @DisplayName("are read from the bytes that release 4 writes")
    void sample() throws IOException {
        var hex = "24 0000000000000007 0000000000000008 00000005  00000001 00000002  00000001 00000001"
                + "  00000001 00000001 00000004 0000000000000028";
        assertThat(new MetadataRecordCodec().decode(ByteBuffer.wrap(HexFormat.of().parseHex(hex.replace(" ", ""))), 0))
                .isEqualTo(new CandidatesRecord(ID, 5, new Candidates(List.of(2), List.of(1)), Map.of(1, new LogEnd(4, 40))));
    }

    /** The start of a broker after a crash. */
    private void crash(int broker, LogEnd end) {
        commit(registration(broker).leave());
        commit(of(broker).afterCrash(image));
        start(broker, end);
    }

    private void start(int broker, LogEnd end) {
        commit(registration(broker).join(Map.of(), null));
        running.put(broker, new LogComparison(broker, partition -> Optional.of(new OneEpoch(end))));
        report();
    }

    /** Lets ten seconds pass, in which the brokers report. */
    private void report() {
        for (int i = 0; i < 10; i++) {
            nowMs += 1_000;
            running.values().forEach(each -> commit(LeaderElection.after(each.due(image, nowMs), image, topic -> false)));
        }
    }

    private record OneEpoch(LogEnd end) implements LogHistory {
        @Override
        public boolean contains(LogEnd other) {
            return other.epoch() < 0 || other.epoch() == end.epoch() && other.offset() <= end.offset();
        }
    }

    private EligibleLeaders of(int broker) {
        return new EligibleLeaders(broker, (any, topic) -> minimum);
    }

    private BrokerRegistration registration(int broker) {
        return new BrokerRegistration(broker, image, topic -> false);
    }

    private void commit(List<MetadataRecord> records) {
        of(1).withCandidates(image, records).forEach(record -> image = image.with(record));
    }

    private PartitionRecord now() {
        return image.topic(ID).orElseThrow().partitions().get(0);
    }

    private Candidates candidates() {
        return EligibleReplicas.in(image).of(now()).candidates();
    }
}

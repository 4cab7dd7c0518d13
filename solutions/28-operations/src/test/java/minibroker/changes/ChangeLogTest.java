package minibroker.changes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import minibroker.controller.BrokerRegistration;
import minibroker.controller.EligibleLeaders;
import minibroker.controller.LeaderElection;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataRecord;
import minibroker.metadata.MetadataRecord.PartitionRecord;
import minibroker.metadata.MetadataRecord.RemoveTopicRecord;
import minibroker.metadata.MetadataRecord.TopicRecord;
import minibroker.metadata.OfflineReplicas.OfflineReplicasRecord;
import minibroker.metadata.OfflineReplicas.Replica;
import minibroker.reassignment.ReassignmentRecord;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The log of changes")
class ChangeLogTest {
    private static final Uuid ID = new Uuid(4, 2);
    private static final String FENCED = "broker 1 is fenced (it has stopped or is not reachable)";
    private static final String RETURNED = "has returned from a crash or without its complete log, and may lack records";

    private final List<String> lines = new ArrayList<>();
    private final ChangeLog log = new ChangeLog(MetadataImage.EMPTY, lines::add);
    private MetadataImage image = MetadataImage.EMPTY;
    private long nowNanos;

    @BeforeEach
    void givenAPartitionOnTwoOfThreeBrokers() {
        IntStream.rangeClosed(1, 3).forEach(id -> commit(broker(id).join(Map.of(), null)));
        assertThat(commit(List.of(new TopicRecord("readings", ID), created(0)))).containsExactly(
                "readings: 1 new, from partition 0 with leader 1 and replicas [1, 2], because the topic was created");
    }

    @Test
    @DisplayName("follows a leader that fails, returns and leads again")
    void failover() {
        assertThat(commit(broker(1).leave()))
                .containsExactly("readings-0: leader 1 -> 2 in epoch 1, isr [1, 2] -> [2], because " + FENCED);
        assertThat(commit(broker(1).join(Map.of(), null))).isEmpty();
        assertThat(commit(now().withIsr(List.of(2, 1))))
                .isEqualTo("readings-0: isr [2] -> [2, 1], because broker 1 has caught up");
        assertThat(commit(LeaderElection.of(image, now()).preferred(now()))).endsWith("because the preferred leader was elected");
    }

    @Test
    @DisplayName("tells a slow follower from a failed directory")
    void leavesTheIsr() {
        assertThat(commit(now().withIsr(List.of(1)))).contains("isr [1, 2] -> [1], because broker 2 lags behind");
        commit(now().withIsr(List.of(1, 2)));
        var offline = new OfflineReplicasRecord(2, List.of(new Replica(ID, 0)));
        assertThat(commit(LeaderElection.after(List.of(offline), image, topic -> false)))
                .singleElement().asString().endsWith("because the data directory on broker 2 is offline");
    }

    @Test
    @DisplayName("says when a partition has no leader, and when an election can have lost records")
    void noLeader() {
        commit(now().withIsr(List.of(1)));
        assertThat(commit(broker(1).leave())).singleElement().asString().contains("leader 1 -> none").endsWith(FENCED);
        assertThat(commit(broker(1).join(Map.of(), null))).singleElement().asString().endsWith("because broker 1 has registered");
        commit(broker(1).leave());
        assertThat(commit(LeaderElection.of(image, now()).unclean(now())))
                .contains("none -> 2", "unclean", "records may be lost");
    }

    @Test
    @DisplayName("names the candidates, and does not call the election of an eligible replica unclean")
    void eligible() {
        var lists = new EligibleLeaders(1, (known, topic) -> 2);
        assertThat(commit(lists.withCandidates(image, broker(2).leave()))).singleElement().asString().contains("Elr [] -> [2]");
        commit(lists.withCandidates(image, broker(1).leave()));
        assertThat(commit(lists.withCandidates(image, lists.afterCrash(image))))
                .containsExactly("readings-0: isr [1] -> [], LastKnownElr [] -> [1], because broker 1 " + RETURNED);
        assertThat(commit(lists.withCandidates(image, broker(2).join(Map.of(), null)))).singleElement().asString()
                .endsWith("isr [] -> [2], Elr [2] -> [], because broker 2 is an eligible leader replica");
    }

    @Test
    @DisplayName("has a line if only the candidates change, and calls an election unclean that does without one of them")
    void onlyCandidates() {
        var second = new EligibleLeaders(2, (known, topic) -> 2);
        commit(second.withCandidates(image, broker(2).leave()));
        commit(second.withCandidates(image, broker(1).leave()));

        assertThat(commit(second.afterCrash(image)))
                .containsExactly("readings-0: Elr [2] -> [], LastKnownElr [] -> [2], because broker 2 " + RETURNED);
        assertThat(commit(new BrokerRegistration(2, image, topic -> true).join(Map.of(), null)))
                .singleElement().asString().contains("none -> 2", "unclean");
    }

    @Test
    @DisplayName("tells a cancelled move from a complete one")
    void moves() {
        var move = new ReassignmentRecord(ID, 0, List.of(1, 2), List.of(1, 3));
        var ended = new ReassignmentRecord.Ended(ID, 0);
        assertThat(commit(List.of(move, on(List.of(1, 3, 2), List.of(1, 2)))))
                .containsExactly("readings-0: replicas [1, 2] -> [1, 3, 2], target [1, 3], because a move has begun");
        assertThat(commit(List.of(ended, on(List.of(1, 2), List.of(1, 2)))))
                .containsExactly("readings-0: replicas [1, 3, 2] -> [1, 2], because the move was cancelled");
        commit(List.of(move, on(List.of(1, 3, 2), List.of(1, 2, 3))));
        assertThat(commit(List.of(ended, on(List.of(1, 3), List.of(1, 3)))))
                .singleElement().asString().endsWith("-> [1, 3], because the move is complete");
        assertThat(commit(new RemoveTopicRecord(ID))).isEqualTo("readings: no replicas, because the topic was deleted");
    }

    @Test
    @DisplayName("sums up thousands of changes, also if they come in portions")
    void sums() {
        assertThat(commit(IntStream.range(1, 3_000).mapToObj(ChangeLogTest::created).toList())).hasSize(1);
        assertThat(commit(broker(1).leave())).singleElement().asString().startsWith("3000 partitions have changed, because "
                + FENCED + ": 3000 leaders (0 have none), 3000 isr, 0 assignments. The first is readings-0: leader 1 -> 2");

        assertThat(List.of(catchUp(0, 150), catchUp(150, 300))).containsExactly(150, 1);
        nowNanos += TimeUnit.SECONDS.toNanos(10);
        assertThat(catchUp(300, 450)).isEqualTo(150);
    }

    /** Returns the number of lines. */
    private int catchUp(int from, int to) {
        return commit(image.topic(ID).orElseThrow().partitions().subMap(from, to).values().stream()
                .map(state -> state.withIsr(List.of(2, 1))).toList()).size();
    }

    private static PartitionRecord created(int partition) {
        return new PartitionRecord(ID, partition, List.of(1, 2), List.of(1, 2), 1, 0, 0);
    }

    private PartitionRecord on(List<Integer> replicas, List<Integer> isr) {
        return new PartitionRecord(ID, 0, replicas, isr, 1, now().leaderEpoch() + 1, now().partitionEpoch() + 1);
    }

    private BrokerRegistration broker(int id) {
        return new BrokerRegistration(id, image, topic -> false);
    }

    private PartitionRecord now() {
        return image.topic(ID).orElseThrow().partitions().get(0);
    }

    private String commit(MetadataRecord record) {
        return String.join("\n", commit(List.of(record)));
    }

    private List<String> commit(List<? extends MetadataRecord> records) {
        lines.clear();
        records.forEach(record -> image = image.with(record));
        log.changedTo(image, nowNanos);
        return List.copyOf(lines);
    }
}

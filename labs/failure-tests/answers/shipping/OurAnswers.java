package shipping;

import static org.assertj.core.api.Assertions.assertThat;
import static shipping.Settings.DEAD_LETTERS;
import static shipping.Topics.eventually;

import minibroker.testing.TestCluster;
import minibroker.testing.WithCluster;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Our tests for each bug. Each fails until you fix its monitor, so Maven runs them only with {@code -Dtest=OurAnswers}. */
@WithCluster
class OurAnswers {
    @ParameterizedTest
    @EnumSource(names = {"ONE", "CORRECT"})
    void bug1(Version version, TestCluster cluster) throws Exception {
        // tag::bug1[]
        var topics = Topics.empty(cluster);
        topics.send(0, "c1=-18");
        var fault = cluster.next("OffsetCommit").failWith("REBALANCE_IN_PROGRESS");

        try (var monitor = new RunningMonitor(version, cluster)) {
            fault.await();
            topics.send(0, "c2=-17");
            monitor.runUntil(() -> topics.committed("monitors", 0) == 2);
            assertThat(monitor.processed()).contains("c1", "c2");
        }
        // end::bug1[]
    }

    @ParameterizedTest
    @EnumSource(names = {"ONE", "CORRECT"})
    void bug1WithAnotherException(Version version, TestCluster cluster) throws Exception {
        var topics = Topics.empty(cluster);
        topics.send(0, "c1=-18");
        var fault = cluster.next("OffsetCommit").failWith("ILLEGAL_GENERATION");

        try (var monitor = new RunningMonitor(version, cluster)) {
            fault.await();
            monitor.runUntil(() -> topics.committed("monitors", 0) == 1);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"TWO", "CORRECT"})
    void bug2(Version version, TestCluster cluster) throws Exception {
        // tag::bug2[]
        var topics = Topics.empty(cluster);
        topics.send(0, "c1=sensor error");
        var fault = cluster.next("Produce").failWith("TOPIC_AUTHORIZATION_FAILED");

        try (var first = new RunningMonitor(version, cluster)) {
            fault.await();
            eventually().until(() -> first.hasCrashed() || topics.committed("monitors", 0) == 1);
        }
        try (var second = new RunningMonitor(version, cluster)) {
            second.runUntil(() -> topics.committed("monitors", 0) == 1);
        }
        assertThat(topics.read(DEAD_LETTERS)).as("dead letters").contains("c1=sensor error");
        // end::bug2[]
    }

    @ParameterizedTest
    @EnumSource(names = {"TWO", "CORRECT"})
    void bug2InItsOtherPlace(Version version, TestCluster cluster) throws Exception {
        var topics = Topics.empty(cluster);
        topics.send(0, "broken=-17");
        var fault = cluster.next("Produce").failWith("TOPIC_AUTHORIZATION_FAILED");

        try (var monitor = new RunningMonitor(version, cluster)) {
            fault.await();
            eventually().until(() -> monitor.hasCrashed() || topics.committed("monitors", 0) == 1);
        }
        if (topics.committed("monitors", 0) == 1) {
            assertThat(topics.read(DEAD_LETTERS)).as("dead letters").contains("broken=-17");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"THREE", "CORRECT"})
    void bug3(Version version, TestCluster cluster) throws Exception {
        // tag::bug3[]
        var topics = Topics.empty(cluster);
        topics.send(0, "c1=-18");
        topics.send(1, "c2=-17");
        var fault = cluster.next("OffsetCommit").failWith("REBALANCE_IN_PROGRESS");

        try (var monitor = new RunningMonitor(version, cluster)) {
            fault.await();
            monitor.runUntil(() -> topics.committed("monitors", 0) == 1
                && topics.committed("monitors", 1) == 1);
            assertThat(monitor.processed()).as("processed readings").contains("c1", "c2");
        }
        // end::bug3[]
    }
}

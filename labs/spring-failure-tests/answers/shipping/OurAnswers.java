package shipping;

import static org.assertj.core.api.Assertions.assertThat;

import minibroker.testing.TestCluster;
import minibroker.testing.WithCluster;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Our tests for each bug. Each fails until you fix its listener, so Maven runs them only with {@code -Dtest=OurAnswers}. */
@WithCluster
class OurAnswers {
    @ParameterizedTest
    @EnumSource(names = {"ONE", "CORRECT"})
    void bug1(Version version, TestCluster cluster) throws Exception {
        // tag::bug1[]
        var topics = Topics.empty(cluster);
        topics.send(0, "c1=-18");
        var fault = cluster.next("Fetch").failWith("TOPIC_AUTHORIZATION_FAILED");

        try (var monitor = new RunningMonitor(version, cluster)) {
            fault.await();
            monitor.runUntil(() -> topics.committed("monitors", 0) == 1);
            assertThat(monitor.processed()).contains("c1");
        }
        // end::bug1[]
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
            Topics.eventually().until(() -> first.hasCrashed()
                || topics.committed("monitors", 0) == 1);
        }
        try (var second = new RunningMonitor(version, cluster)) {
            second.runUntil(() -> topics.committed("monitors", 0) == 1);
        }
        assertThat(topics.read("readings-dlt")).contains("c1=sensor error");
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
            Topics.eventually().until(() -> monitor.hasCrashed() || topics.committed("monitors", 0) == 1);
        }
        if (topics.committed("monitors", 0) == 1) {
            assertThat(topics.read("readings-dlt")).as("dead letters").contains("broken=-17");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"THREE", "CORRECT"})
    void bug3(Version version, TestCluster cluster) throws Exception {
        // tag::bug3[]
        var topics = Topics.empty(cluster);
        topics.send(0, "flaky=-18", "c2=-17");

        try (var monitor = new RunningMonitor(version, cluster)) {
            monitor.runUntil(() -> topics.committed("monitors", 0) == 2);
            assertThat(monitor.processed()).contains("flaky", "c2");
        }
        // end::bug3[]
    }
}

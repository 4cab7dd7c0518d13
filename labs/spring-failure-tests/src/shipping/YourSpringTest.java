package shipping;

import static org.assertj.core.api.Assertions.assertThat;

import minibroker.testing.TestCluster;
import minibroker.testing.WithCluster;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Add your tests here, and have them judged in the repository's folder: {@code ./lab watch 43}.
 *
 * <p>Begin with a copy of the test below, and let it name one listener and ours: {@code @EnumSource(names = {"ONE", "CORRECT"})}.
 * A good test fails for the first, and passes for the second.
 */
@WithCluster
class YourSpringTest {
    // tag::ordinary[]
    @ParameterizedTest
    @EnumSource(names = {"ONE", "TWO", "THREE", "CORRECT"})
    void ordinary(Version version, TestCluster cluster) throws Exception {
        var topics = Topics.empty(cluster);
        topics.send(0, "c1=-18", "c2=sensor error", "broken=-17");
        topics.send(1, "c4=-16");

        try (var monitor = new RunningMonitor(version, cluster)) {
            monitor.runUntil(() -> topics.committed("monitors", 0) == 3
                && topics.committed("monitors", 1) == 1);
            assertThat(monitor.processed()).contains("c1", "c4");
        }
        assertThat(topics.read("readings-dlt")).contains("c2=sensor error", "broken=-17");
    }
    // end::ordinary[]
}

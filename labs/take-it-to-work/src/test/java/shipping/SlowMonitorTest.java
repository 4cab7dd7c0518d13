package shipping;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static shipping.Topics.eventually;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import minibroker.testing.TestCluster;
import minibroker.testing.WithCluster;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@WithCluster
@DisplayName("The slow monitor")
class SlowMonitorTest {
    private final List<String> calls = new CopyOnWriteArrayList<>();
    private final CountDownLatch workMayEnd = new CountDownLatch(1);
    private TestCluster cluster;
    private Topics topics;
    private SlowMonitor monitor;
    private FutureTask<Void> running;

    /** Each test begins in the middle of the work for c1. */
    @BeforeEach
    void start() throws Exception {
        topics = Topics.empty(cluster);
        topics.send(0, "c1=-18");
        var settings = Settings.consumer(cluster.bootstrapServers(), "slow");
        settings.put("heartbeat.interval.ms", 100);
        monitor = new SlowMonitor(settings, (container, celsius) -> {
            calls.add(container);
            workMayEnd.await();
        });
        running = new FutureTask<>(() -> {
            monitor.run();
            return null;
        });
        new Thread(running).start();
        eventually().until(() -> calls.contains("c1"));
    }

    @AfterEach
    void stop() throws Exception {
        workMayEnd.countDown();
        monitor.stop();
        running.get(60, SECONDS);
    }

    // tag::rebalance[]
    @Test
    @DisplayName("takes part in a rebalance in the middle of its work, and neither repeats nor commits that work")
    void rebalance() throws Exception {
        topics.send(0, "c2=-17");
        var joined = cluster.next("SyncGroup").delayBy(Duration.ofMillis(1));       // only a member that polls sends this
        cluster.next("Heartbeat").failWith("REBALANCE_IN_PROGRESS");
        joined.await();
        assertThat(topics.committed("slow", 0)).isZero();

        workMayEnd.countDown();
        eventually().until(() -> topics.committed("slow", 0) == 2);
        assertThat(calls).containsExactly("c1", "c2");
    }
    // end::rebalance[]

    @Test
    @DisplayName("finishes and commits its work when it is stopped, although the first commit fails")
    void stopsCleanly() throws Exception {
        var fault = cluster.next("OffsetCommit").failWith("NOT_COORDINATOR");
        monitor.stop();
        workMayEnd.countDown();
        running.get(60, SECONDS);

        assertThat(topics.committed("slow", 0)).isEqualTo(1);
        assertThat(fault.hits()).isEqualTo(1);
    }
}

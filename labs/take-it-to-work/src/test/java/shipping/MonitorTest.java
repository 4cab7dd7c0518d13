package shipping;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static shipping.Settings.DEAD_LETTERS;
import static shipping.Topics.eventually;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import minibroker.testing.TestCluster;
import minibroker.testing.WithCluster;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

// tag::class[]
@WithCluster
@DisplayName("The monitor")
class MonitorTest {
    private final List<String> calls = new CopyOnWriteArrayList<>();
    private TestCluster cluster;
    private Topics topics;
    // end::class[]
    private Monitor monitor;
    private FutureTask<Void> running;

    @BeforeEach
    void createTopics() throws Exception {
        topics = Topics.empty(cluster);
    }

    @AfterEach
    void stop() {
        monitor.stop();
        eventually().until(running::isDone);
    }

    // tag::retries[]
    @Test
    @DisplayName("tries a reading three times, and stores one dead letter although the response to it is lost")
    void deadLetter() throws Exception {
        topics.send(0, "c1=-18", "broken=-17", "c3=-16");
        var fault = cluster.next("Produce").loseResponse();
        start(Duration.ofMillis(50));

        eventually().until(() -> topics.committed("monitors", 0) == 3);
        assertThat(calls).containsExactly("c1", "broken", "broken", "broken", "c3");
        assertThat(topics.read(DEAD_LETTERS)).containsExactly("broken=-17");
        assertThat(fault.hits()).isEqualTo(1);
    }
    // end::retries[]

    @Test
    @DisplayName("lets only the partition of a failed reading wait, and commits up to that reading")
    void othersContinue() throws Exception {
        topics.send(0, "c1=-18", "broken=-17", "c3=-16");
        start(Duration.ofHours(1));
        eventually().until(() -> calls.contains("broken"));
        topics.send(1, "c4=-18");

        eventually().until(() -> topics.committed("monitors", 1) == 1);
        assertThat(calls).containsExactly("c1", "broken", "c4");
        assertThat(topics.committed("monitors", 0)).isEqualTo(1);
    }

    @Test
    @DisplayName("repeats a commit that a rebalance has interrupted, although no further reading arrives")
    void rejectedCommit() throws Exception {
        topics.send(0, "c1=-18");
        var fault = cluster.next("OffsetCommit").failWith("REBALANCE_IN_PROGRESS");
        start(Duration.ofMillis(50));

        eventually().until(() -> topics.committed("monitors", 0) == 1);
        assertThat(fault.hits()).isEqualTo(1);
    }

    // tag::unreadable[]
    @Test
    @DisplayName("gets past a record that cannot be read, but only when its dead letter is stored")
    void unreadable() throws Exception {
        topics.send(0, "c1=-18", "c2=sensor error", "c3=-16");
        cluster.next("Produce").failWith("TOPIC_AUTHORIZATION_FAILED");
        start(Duration.ofMillis(50));
        assertThatThrownBy(() -> running.get(60, SECONDS)).hasRootCauseInstanceOf(TopicAuthorizationException.class);
        assertThat(topics.committed("monitors", 0)).isEqualTo(1);

        start(Duration.ofMillis(50));
        eventually().until(() -> topics.committed("monitors", 0) == 3);
        assertThat(calls).containsExactly("c1", "c3");
        assertThat(topics.read(DEAD_LETTERS)).containsExactly("c2=sensor error");
        assertThat(topics.headers(DEAD_LETTERS, "origin")).containsExactly("readings-0@1");
    }
    // end::unreadable[]

    /** Starts a monitor in another thread. Its work fails for the container "broken". */
    private void start(Duration firstPause) {
        var deadLetters = new DeadLetters(Settings.producer(cluster.bootstrapServers()));
        var settings = Settings.consumer(cluster.bootstrapServers(), "monitors");
        var started = new Monitor(settings, deadLetters, firstPause, (container, celsius) -> {
            calls.add(container);
            if (container.equals("broken")) {
                throw new IOException("the alarm service does not respond");
            }
        });
        monitor = started;
        running = new FutureTask<>(() -> {
            try (deadLetters) {
                started.run();
            }
            return null;
        });
        new Thread(running).start();
    }
}

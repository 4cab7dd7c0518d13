package shipping.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.ConnectException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import minibroker.testing.StoredRecord;
import minibroker.testing.TestCluster;
import minibroker.testing.WithCluster;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.bean.override.convention.TestBean;

@SpringBootTest(properties = {"shipping.longest-pause=10ms", "spring.kafka.consumer.fetch-max-wait=10ms"})
@WithCluster(topics = {"readings", "readings-dlt"}, settings = "auto.create.topics.enable=false")
@DisplayName("The monitor")
class MonitorTest {
    private static final String COLD = "{\"celsius\": -18}";
    private static final List<String> PROCESSED = new CopyOnWriteArrayList<>();
    private static final AtomicInteger CALLS_TO_REFUSE = new AtomicInteger();

    @TestBean private Work work;
    private TestCluster cluster;

    static Work work() {
        return (container, celsius) -> {
            if (CALLS_TO_REFUSE.getAndDecrement() > 0) {
                throw new ConnectException("the alarm service is down");
            }
            if (container.equals("unknown")) {
                throw new BadReadingException("there is no such container");
            }
            PROCESSED.add(container);
        };
    }

    @BeforeEach
    void forget() {
        PROCESSED.clear();
    }

    // tag::outage[]
    @Test
    @DisplayName("waits for a service that is down, and makes no dead letter of a good reading")
    void outage() throws Exception {
        CALLS_TO_REFUSE.set(30);                                     // by default, Spring gives up after ten
        send("c1", COLD);
        send("c2", COLD);

        awaitCommits();
        assertThat(PROCESSED).containsExactly("c1", "c2");
        assertThat(deadLetters()).isEmpty();
    }
    // end::outage[]

    @Test
    @DisplayName("sets bad readings aside exactly as they arrived, and goes on")
    void badReadings() throws Exception {
        var humid = "{\"celsius\": -18, \"humidity\": 65}";
        send("c1", "sensor error");
        send("c2", null);
        send(null, COLD);
        send("unknown", humid);
        send("c3", humid);

        awaitCommits();
        assertThat(PROCESSED).containsExactly("c3");
        assertThat(deadLetters()).containsExactly("sensor error", null, COLD, humid);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"celsius\": -17.9}", "{\"celsius\": \"-17.9\"}", "{\"celsius\": 4294967278}",
        "{\"celsius\": null}", "{\"celsius\": \"\"}", "{\"celsius\": true}", "{\"celsius\": 5, \"celsius\": -18}",
        COLD + COLD, "{}", "null", ""})
    @DisplayName("never rounds, guesses or drops a temperature")
    void inexact(String json) throws Exception {
        send("c1", json);

        awaitCommits();
        assertThat(PROCESSED).isEmpty();
        assertThat(deadLetters()).containsExactly(json);
    }

    @Test
    @DisplayName("gets past a bad reading only when its dead letter is stored")
    void refusedDeadLetter() throws Exception {
        var fault = cluster.next(2, "Produce").forTopic("readings-dlt").failWith("TOPIC_AUTHORIZATION_FAILED");
        send("c1", "sensor error");
        send("c2", COLD);

        fault.await();
        awaitCommits();
        assertThat(PROCESSED).containsExactly("c2");
        assertThat(deadLetters()).containsExactly("sensor error");
    }

    @Test
    @DisplayName("goes on after a commit that is rejected in a rebalance")
    void rejectedCommit() throws Exception {
        var fault = cluster.next("OffsetCommit").failWith("REBALANCE_IN_PROGRESS");
        send("c1", COLD);
        fault.await();
        send("c2", COLD);

        awaitCommits();
        assertThat(PROCESSED).contains("c1", "c2");
    }

    private void send(String container, String json) throws Exception {
        try (var producer = new KafkaProducer<String, String>(cluster.producerSettings())) {
            producer.send(new ProducerRecord<>("readings", container, json)).get();
        }
    }

    private void awaitCommits() {
        cluster.awaitNoLag("spring-monitors", Duration.ofSeconds(60));
    }

    private List<String> deadLetters() {
        return cluster.awaitNewRecords("readings-dlt", 0).stream().map(StoredRecord::valueText).toList();
    }
}

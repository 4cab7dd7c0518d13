package brokerfromscratch.console;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.brokers.ClusterPlan;
import brokerfromscratch.brokers.Link;
import brokerfromscratch.browser.Browser;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
@DisplayName("The copy of a leader's log")
class LeaderFeedTest {
    private static final int RECORD_BYTES = 5_000;

    /** Small responses pass immediately, so the broker doesn't count as silent. */
    private static final Link.Tap SLOW = new Link.Tap() {
        @Override
        public void passToClient(byte[] bytes, Link.Lane lane) throws InterruptedException {
            lane.pass(bytes, Duration.ofMillis(bytes.length > RECORD_BYTES / 2 ? 1_500 : 0));
        }
    };

    @Test
    @DisplayName("gets a record that needs more than a second to arrive")
    void slowLink() throws Exception {
        try (var cluster = ClusterPlan.threads(1).start();
                var link = new Link(0, Utils.getPort(cluster.bootstrapServers()), () -> SLOW);
                var feed = new LeaderFeed("files", new BrokerConnection("127.0.0.1:" + link.port(), Login.NONE));
                var producer = new KafkaProducer<>(Map.of("bootstrap.servers", cluster.bootstrapServers()),
                    new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("files", "x".repeat(RECORD_BYTES))).get();

            feed.follow(List.of(new Cluster.Partition(0, 1, 0, 1L, List.of())), 200);

            Browser.eventually(() -> assertThat(feed.catchUp()).isTrue());
            assertThat(feed.tail(0).entries()).singleElement().matches(each -> each.entry().value().bytes() == RECORD_BYTES);
        }
    }

    @Test
    @DisplayName("has no open transaction if a learner's broker reports no last stable offset")
    void noLastStableOffset() {
        var tail = new LogTail(200);
        var entry = new Excerpt.Entry(0, 0, 1_000, null, null, null);

        tail.append(new Excerpt(new TreeMap<>(Map.of(0L, entry)), new TreeMap<>(), 1), -1);

        assertThat(tail.markOf(entry)).isEqualTo(LogTail.Mark.COMMITTED);
    }
}

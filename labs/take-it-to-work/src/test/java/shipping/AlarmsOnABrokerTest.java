package shipping;

import static org.assertj.core.api.Assertions.assertThat;
import static shipping.Settings.ALARMS;
import static shipping.Topics.eventually;

import java.nio.file.Path;
import minibroker.testing.TestCluster;
import minibroker.testing.WithCluster;
import org.apache.kafka.streams.KafkaStreams;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@WithCluster
@DisplayName("Kafka Streams with the topology of the alarms")
class AlarmsOnABrokerTest {
    // tag::broker[]
    @Test
    @DisplayName("writes an alarm once, although its first transaction is rejected")
    void once(TestCluster cluster, @TempDir Path folder) throws Exception {
        var topics = Topics.empty(cluster);
        topics.send(0, "c1=-10", "c1=-9", "c1=-8", "c1=-7");
        var fault = cluster.next("EndTxn").failWith("PRODUCER_FENCED");
        var settings = Settings.streams(cluster.bootstrapServers());
        settings.put("state.dir", folder.toString());

        try (var streams = new KafkaStreams(Alarms.topology(), settings)) {
            streams.start();
            eventually().until(() -> topics.committed("alarms", 0) == 4 && !topics.read(ALARMS).isEmpty());
        }
        assertThat(topics.read(ALARMS)).containsExactly("c1=too warm");
        assertThat(fault.hits()).isEqualTo(1);
    }
    // end::broker[]
}

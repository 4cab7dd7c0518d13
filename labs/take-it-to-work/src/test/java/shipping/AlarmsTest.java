package shipping;

import static org.assertj.core.api.Assertions.assertThat;
import static shipping.Settings.ALARMS;
import static shipping.Settings.READINGS;

import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.TopologyTestDriver;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The topology of the alarms")
class AlarmsTest {
    // tag::driver[]
    @Test
    @DisplayName("writes one alarm after three warm readings of a container in a row, and skips what it cannot read")
    void threeInARow(@TempDir Path folder) {
        var settings = Settings.streams("127.0.0.1:1");                            // the driver connects to nothing
        settings.put("state.dir", folder.toString());
        try (var driver = new TopologyTestDriver(Alarms.topology(), settings)) {
            var readings = driver.createInputTopic(READINGS, new StringSerializer(), new StringSerializer());
            var alarms = driver.createOutputTopic(ALARMS, new StringDeserializer(), new StringDeserializer());

            List.of("-10", "-10", "-15", "-10", "sensor error", "-10").forEach(celsius -> readings.pipeInput("c1", celsius));
            readings.pipeInput("c2", "-10");
            assertThat(alarms.isEmpty()).isTrue();

            List.of("-9", "-8").forEach(celsius -> readings.pipeInput("c1", celsius));
            assertThat(alarms.readKeyValuesToList()).containsExactly(KeyValue.pair("c1", "too warm"));
        }
    }
    // end::driver[]
}

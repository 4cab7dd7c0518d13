package shipping;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.state.KeyValueStore;

/** Writes one alarm when a container has been too warm for three readings in a row. */
final class Alarms {
    private static final int LIMIT_CELSIUS = -15;
    private static final int IN_A_ROW = 3;
    private static final Serde<Integer> CELSIUS =
        Serdes.serdeFrom((topic, celsius) -> celsius == null ? null : celsius.toString().getBytes(UTF_8), new Celsius());

    private Alarms() {}

    // tag::topology[]
    static Topology topology() {
        var builder = new StreamsBuilder();
        builder.stream(Settings.READINGS, Consumed.with(ContainerKey.SERDE, CELSIUS))
            .groupByKey()
            .aggregate(() -> 0, (container, celsius, warm) -> celsius > LIMIT_CELSIUS ? warm + 1 : 0,
                Materialized.<String, Integer, KeyValueStore<Bytes, byte[]>>as("warm-readings")
                    .withValueSerde(Serdes.Integer()).withCachingDisabled())
            .toStream()
            .filter((container, warm) -> warm == IN_A_ROW)
            .mapValues(warm -> "too warm")
            .to(Settings.ALARMS);
        return builder.build();
    }
    // end::topology[]
}

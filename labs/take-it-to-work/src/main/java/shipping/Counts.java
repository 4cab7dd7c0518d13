package shipping;

import java.util.Properties;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.TopologyConfig;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.state.KeyValueStore;

/** Counts the readings of each container. There is one result for each reading, so a gap or a repeat is easy to see. */
final class Counts {
    static final String STORE = "readings-per-container";

    private Counts() {}

    // tag::topology[]
    static Topology topology(Properties settings) {
        var builder = builder(settings);
        builder.stream(Settings.READINGS, Consumed.with(ContainerKey.SERDE, Serdes.String()))
            .groupByKey()
            .count(Materialized.<String, Long, KeyValueStore<Bytes, byte[]>>as(STORE).withCachingDisabled())
            .toStream()
            .mapValues(count -> count.toString())
            .to(Settings.COUNTS, Produced.with(Serdes.String(), Serdes.String()));
        return builder.build();
    }

    /** A builder without the settings would ignore some of them, such as the one that demands a name for each store. */
    static StreamsBuilder builder(Properties settings) {
        return new StreamsBuilder(new TopologyConfig(new StreamsConfig(settings)));
    }
    // end::topology[]
}

package wordcount;

import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.state.KeyValueStore;

/** With a name for each stage, and an aggregate in place of count. */
public final class WordCountTopology {
    private WordCountTopology() {}

    public static Topology create() {
        StreamsBuilder builder = new StreamsBuilder();
        KStream<String, String> lines = builder.stream(WordCountApplication.INPUT);
        KStream<String, String> words = lines.flatMap((key, line) -> pairs(line));
        KTable<String, Long> counts = words.groupByKey().aggregate(() -> 0L, (word, same, count) -> count + 1,
                Materialized.<String, Long, KeyValueStore<Bytes, byte[]>>as("counts-store").withValueSerde(Serdes.Long()));
        counts.toStream().to(WordCountApplication.OUTPUT, Produced.valueSerde(Serdes.Long()));
        return builder.build();
    }

    private static List<KeyValue<String, String>> pairs(String line) {
        List<KeyValue<String, String>> pairs = new ArrayList<>();
        for (String word : WordCountApplication.words(line)) {
            pairs.add(new KeyValue<>(word, word));
        }
        return pairs;
    }
}

package wordcount;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.KeyValueStore;

/**
 * The word count for lines that may arrive twice. Each line has a sender and a number, and a {@link Tally} remembers which lines
 * it contains.
 */
public final class CountOnceTopology {
    /** The header with the number of a line, in decimal. The key of the record names the sender. */
    public static final String NUMBER = "number";

    private CountOnceTopology() {}

    /** Returns the steps from {@link WordCountApplication#INPUT} to {@link WordCountApplication#OUTPUT}. */
    public static Topology create() {
        var builder = new StreamsBuilder();
        // tag::aggregate[]
        builder.<String, String>stream(WordCountApplication.INPUT)
                .process(FindOccurrences::new)
                .groupByKey(Grouped.with(Serdes.String(), Occurrences.SERDE))
                .aggregate(() -> Tally.NONE, (word, found, tally) -> tally.plus(found),
                        Materialized.<String, Tally, KeyValueStore<Bytes, byte[]>>as(WordCountApplication.STORE)
                                .withKeySerde(Serdes.String()).withValueSerde(Tally.SERDE))
                .toStream()
                .mapValues(Tally::count)
                .to(WordCountApplication.OUTPUT, Produced.with(Serdes.String(), Serdes.Long()));
        // end::aggregate[]
        return builder.build();
    }

    /** Turns a line into one record for each different word, with the word as its key. */
    private static final class FindOccurrences extends ContextualProcessor<String, String, String, Occurrences> {
        @Override
        public void process(Record<String, String> line) {
            timesByWord(line.value()).forEach((word, times) ->
                    context().forward(line.withKey(word).withValue(occurrences(times, line))));
        }

        /** A line without a number has one all the same: its offset in its partition. */
        private Occurrences occurrences(int times, Record<String, String> line) {
            var number = line.headers().lastHeader(NUMBER);
            if (number == null) {
                var place = context().recordMetadata().orElseThrow();
                return new Occurrences(times, "partition-" + place.partition(), place.offset());
            }
            var sender = URLEncoder.encode(line.key(), StandardCharsets.UTF_8);            // without spaces and colons
            return new Occurrences(times, sender, Long.parseLong(new String(number.value(), StandardCharsets.UTF_8)));
        }

        private static Map<String, Integer> timesByWord(String line) {
            var timesByWord = new TreeMap<String, Integer>();
            WordCountApplication.words(line).forEach(word -> timesByWord.merge(word, 1, Integer::sum));
            return timesByWord;
        }
    }
}

package wordcount;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;

/**
 * The count of one word, together with the lines that are in it. So a line that arrives again can be recognized. Both are in the
 * same record of the changelog: a crash cannot leave one without the other.
 *
 * @param count       how often the word has occurred
 * @param lastNumbers the number of the last line that was counted, for each sender; never changed after construction
 */
record Tally(long count, Map<String, Long> lastNumbers) {
    static final Tally NONE = new Tally(0, Map.of());

    /** Its form in the changelog: {@code 5 ship-1:17 ship-2:4}. */
    static final Serde<Tally> SERDE = Serdes.serdeFrom(
            (topic, tally) -> tally.toString().getBytes(StandardCharsets.UTF_8),
            (topic, bytes) -> parse(new String(bytes, StandardCharsets.UTF_8).split(" ")));

    /** Returns the tally with these occurrences, or this tally if their line was counted before. */
    Tally plus(Occurrences found) {
        Long last = lastNumbers.get(found.sender());
        boolean isNew = last == null || last < found.number();
        Map<String, Long> numbers = new HashMap<>(lastNumbers);
        numbers.merge(found.sender(), found.number(), Math::max);
        return new Tally(isNew ? count + found.times() : count, numbers);
    }

    private static Tally parse(String[] fields) {
        return new Tally(Long.parseLong(fields[0]), Arrays.stream(fields).skip(1).map(field -> field.split(":"))
                .collect(Collectors.toMap(field -> field[0], field -> Long.parseLong(field[1]))));
    }

    @Override
    public String toString() {
        var numbers = new StringBuilder();
        new TreeMap<>(lastNumbers).forEach((sender, number) -> numbers.append(' ').append(sender).append(':').append(number));
        return count + numbers.toString();
    }
}

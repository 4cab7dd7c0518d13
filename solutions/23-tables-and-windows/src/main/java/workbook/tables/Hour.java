package workbook.tables;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.kstream.Windowed;

/**
 * What is known about one container in one hour. It grows with each reading, so it suits sensors that measure every few
 * minutes, not many times a second.
 *
 * @param sum   of the temperatures
 * @param times at which they were measured, in the order of their arrival
 */
record Hour(double sum, List<Instant> times) {
    static final Hour EMPTY = new Hour(0, List.of());

    /** Its form in the changelog: {@code -36.0 2026-01-01T10:00:00Z 2026-01-01T10:20:00Z}. */
    static final Serde<Hour> SERDE = Serdes.serdeFrom(
            (topic, hour) -> hour == null ? null : hour.format().getBytes(StandardCharsets.UTF_8),
            (topic, bytes) -> bytes == null ? null : parse(new String(bytes, StandardCharsets.UTF_8).split(" ")));

    /** Returns the key for an output topic: the container and the start of its window, {@code c-1 2026-01-01T10:00:00Z}. */
    static String key(Windowed<String> container) {
        return container.key() + " " + container.window().startTime();
    }

    /** Returns a new hour with one more reading, even if this hour contains the reading already. */
    Hour plus(Reading reading) {
        return new Hour(sum + reading.celsius(), Stream.concat(times.stream(), Stream.of(reading.time())).toList());
    }

    /** Returns the average with one decimal place, such as {@code -18.0}. */
    String average() {
        return String.format(Locale.ROOT, "%.1f", sum / times.size());
    }

    private String format() {
        return sum + times.stream().map(time -> " " + time).collect(Collectors.joining());
    }

    private static Hour parse(String[] fields) {
        return new Hour(Double.parseDouble(fields[0]), Arrays.stream(fields).skip(1).map(Instant::parse).toList());
    }
}

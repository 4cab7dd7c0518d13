package minibroker;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/**
 * The properties that no layer uses.
 *
 * @param notYet  properties of Kafka brokers
 * @param unknown properties that Kafka does not have either, probably because of a typing error
 */
record UnusedProperties(List<String> notYet, List<String> unknown) {
    /** A file with the names of all broker settings of Apache Kafka 4.4.0, one per line. */
    private static final String KAFKA_NAMES = "kafka-broker-settings.txt";

    static UnusedProperties among(List<String> unused) {
        if (unused.isEmpty()) {
            return new UnusedProperties(List.of(), List.of());
        }
        var kafkas = namesOfKafka();
        var notYet = new ArrayList<String>();
        var unknown = new ArrayList<String>();
        for (var name : unused) {
            (isKafkas(name, kafkas) ? notYet : unknown).add(name);
        }
        return new UnusedProperties(notYet, unknown);
    }

    /**
     * Returns true for a setting of Kafka. Most settings can be set per listener:
     * {@code listener.name.internal.ssl.protocol}.
     */
    private static boolean isKafkas(String name, TreeSet<String> kafkas) {
        return kafkas.contains(name) || name.startsWith("listener.name.");
    }

    static TreeSet<String> namesOfKafka() {
        try (var in = UnusedProperties.class.getResourceAsStream(KAFKA_NAMES);
                var lines = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8))) {
            return lines.lines().collect(TreeSet::new, TreeSet::add, TreeSet::addAll);
        } catch (IOException e) {
            throw new UncheckedIOException("broken invariant: the jar must contain the list of Kafka's settings", e);
        }
    }
}

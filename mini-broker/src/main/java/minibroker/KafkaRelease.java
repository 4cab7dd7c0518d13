package minibroker;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Properties;

/**
 * Checks the release of kafka-clients. The broker uses internal classes of that library, which move with each minor release. In
 * the tests of another project, Maven chooses that project's release, and the broker would end with a NoClassDefFoundError.
 */
final class KafkaRelease {
    private static final String NEEDED = "4.4";

    private KafkaRelease() {}

    /** @throws IllegalStateException if the class path has another release; the message says what to do */
    static void requireOnClassPath() {
        var about = new Properties();
        try (var file = KafkaRelease.class.getResourceAsStream("/kafka/kafka-version.properties")) {
            if (file != null) {
                about.load(file);
                require(about.getProperty("version", NEEDED + ".0"));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static void require(String found) {
        if (!found.startsWith(NEEDED + ".")) {
            throw new IllegalStateException(("mini-broker needs kafka-clients %s, but this project has %s. Use the test "
                    + "dependency brokerfromscratch:mini-broker-junit in its place, which works with your client: see "
                    + "mini-broker/TESTING.md").formatted(NEEDED, found));
        }
    }
}

package brokerfromscratch.testkit.puzzle;

import brokerfromscratch.testkit.Clients;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * The second topic of a broker with a bug. Its records come from a device whose clock is ten years ahead, so the broker replaces
 * their timestamps. Each record needs a segment of its own.
 */
final class AlarmTopic {
    static final String TOPIC = "alarms";

    private static final int COUNT = 6;
    private static final int TORN = 3;                                   // of six segments, this one loses its end
    private static final long WRONG_CLOCK_MS = 2_082_758_400_000L;       // 2036-01-01

    private final ReadBack readBack = ReadBack.withoutTimes(FaultyBroker.PATIENCE_MS);

    /** Creates the topic and sends the records. Returns a description of the result. */
    String send(String bootstrapServers) throws InterruptedException {
        var acknowledged = 0;
        try (var clients = Clients.of(bootstrapServers)) {
            FaultyBroker.create(clients, TOPIC, Map.of("message.timestamp.type", "LogAppendTime",
                "internal.segment.bytes", "2000"));
            var producer = clients.producer(FaultyBroker.PATIENCE);
            for (; acknowledged < COUNT; acknowledged++) {
                var alarm = new ProducerRecord<>(TOPIC, 0, WRONG_CLOCK_MS + acknowledged, "reefer-" + acknowledged,
                    "door open " + "!".repeat(1_000));
                readBack.sent(alarm);
                producer.send(alarm).get();
            }
            return "all were acknowledged";
        } catch (ExecutionException e) {
            return "%d were acknowledged, then: %s".formatted(acknowledged, ReadBack.reason(e));
        }
    }

    /**
     * Removes the end of a file in the middle of the log, as if it had not been forced. Returns its name, or null if it does not
     * exist.
     */
    String tear(Path data) throws IOException {
        var log = data.resolve(TOPIC + "-0").resolve("%020d.log".formatted(TORN));
        if (!Files.exists(log)) {
            return null;
        }
        try (var file = FileChannel.open(log, StandardOpenOption.WRITE)) {
            file.truncate(file.size() / 2);
            return log.getFileName().toString();
        }
    }

    String readBack(String bootstrapServers) {
        return readBack.outcome(bootstrapServers, TOPIC);
    }
}

package brokerfromscratch.testkit.trial;

import static brokerfromscratch.testkit.trial.ClientSettings.DEAD_LETTERS;
import static brokerfromscratch.testkit.trial.ClientSettings.READINGS;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Creates the two topics of a trial, and sends its readings. The test's thread calls it. */
final class TrialTopics implements AutoCloseable {
    /** Tells these readings from those that a monitor sends. */
    static final String CLIENT_ID = "ships";

    private final Trial trial;
    private Producer<String, String> producer;          // null until the topics exist

    TrialTopics(Trial trial) {
        this.trial = trial;
    }

    void empty() throws ExecutionException, InterruptedException {
        if (producer != null) {
            close();
            try (var admin = Admin.create(trial.cluster().adminSettings())) {
                admin.deleteTopics(List.of(READINGS, DEAD_LETTERS)).all().get();
            }
            trial.ledger().clear();
        }
        trial.cluster().createTopic(READINGS, 2);
        trial.cluster().createTopic(DEAD_LETTERS, 1);
        var settings = new ClientSettings(trial.cluster().bootstrapServers()).producer();
        settings.put("client.id", CLIENT_ID);
        producer = new KafkaProducer<>(settings);
    }

    void send(int partition, String... readings) throws ExecutionException, InterruptedException {
        for (var reading : readings) {
            trial.story().tell("test", "sends " + reading + " to partition " + partition);
            var parts = reading.split("=");
            producer.send(new ProducerRecord<>(READINGS, partition, parts[0], parts[1])).get();
        }
    }

    @Override
    public void close() {
        if (producer != null) {
            producer.close(Duration.ZERO);
        }
    }
}

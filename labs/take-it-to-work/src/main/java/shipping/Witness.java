package shipping;

import java.time.Duration;
import java.util.Properties;
import java.util.Random;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Sends readings to the service, counts them in an array, and compares each result with that. Use it only on a test cluster. */
final class Witness implements AutoCloseable {
    private static final int SEND_INTERVAL_MS = 10;
    private static final int REPORT_INTERVAL_MS = 5_000;
    private static final int PATIENCE_MS = 180_000;

    /** Each run has its own containers, so that their counts begin at zero. */
    private final String prefix = UUID.randomUUID().toString().substring(0, 8) + "-";
    private final KafkaProducer<String, String> producer;
    private final KafkaConsumer<String, String> consumer;
    private final int[] sent;
    private final int[] received;
    private long readings;
    private long results;
    private long wrong;
    private long longestWaitMs;

    Witness(Properties settings, int containers) throws InterruptedException {
        RequiredTopics.check(settings, Settings.READINGS, Settings.COUNTS);
        sent = new int[containers];
        received = new int[containers];
        producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
        consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        consumer.assign(consumer.partitionsFor(Settings.COUNTS).stream()
            .map(each -> new TopicPartition(each.topic(), each.partition())).toList());
        consumer.endOffsets(consumer.assignment()).forEach(consumer::seek);
    }

    /** Returns whether each reading had exactly one result, with the right count. */
    boolean run(BooleanSupplier isStopped) {
        sendToAll();                                     // builds the state
        sendSteadily(isStopped);
        sendToAll();                                     // shows that all of it is still there
        System.out.printf("%d readings, %d results, %d wrong; %s has %d%n", readings, results, wrong, container(0), sent[0]);
        return results == readings && wrong == 0;
    }

    String container(int number) {
        return prefix + number;
    }

    private void sendToAll() {
        System.out.println("sending a reading for each container from " + container(0) + " to " + container(sent.length - 1));
        for (int container = 0; container < sent.length; container++) {
            send(container);
        }
        System.out.println("waiting for their results, unless none comes for " + PATIENCE_MS / 1000 + " s");
        var lastResultMs = System.currentTimeMillis();
        while (results < readings && System.currentTimeMillis() - lastResultMs < PATIENCE_MS) {
            if (receive()) {
                lastResultMs = System.currentTimeMillis();
            }
        }
    }

    private void sendSteadily(BooleanSupplier isStopped) {
        var random = new Random();
        var nextSendMs = System.currentTimeMillis();
        while (!isStopped.getAsBoolean()) {
            longestWaitMs = 0;
            var reportMs = System.currentTimeMillis() + REPORT_INTERVAL_MS;
            while (System.currentTimeMillis() < reportMs) {
                for (; nextSendMs < System.currentTimeMillis(); nextSendMs += SEND_INTERVAL_MS) {
                    send(random.nextInt(sent.length));
                }
                receive();
            }
            System.out.printf("longest wait %d ms, %d still waiting, %d wrong%n", longestWaitMs, readings - results, wrong);
        }
    }

    private void send(int container) {
        sent[container]++;
        readings++;
        producer.send(new ProducerRecord<>(Settings.READINGS, container(container), "-18"), (stored, e) -> {
            if (e != null) {
                System.out.println("a reading was not acknowledged: " + e);
            }
        });
    }

    private boolean receive() {
        var before = results;
        for (var result : consumer.poll(Duration.ofMillis(200))) {
            if (result.key() != null && result.key().startsWith(prefix)) {
                compare(result);
            }
        }
        return results > before;
    }

    private void compare(ConsumerRecord<String, String> result) {
        var container = Integer.parseInt(result.key().substring(prefix.length()));
        var expected = ++received[container];
        results++;
        if (expected > sent[container] || !String.valueOf(expected).equals(result.value())) {
            wrong++;
        }
        // A result has the timestamp of its reading.
        longestWaitMs = Math.max(longestWaitMs, System.currentTimeMillis() - result.timestamp());
    }

    @Override
    public void close() {
        producer.close();
        consumer.close();
    }
}

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.KafkaMessageListenerContainer;
import org.springframework.kafka.listener.MessageListener;
import org.springframework.kafka.transaction.KafkaTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Uses Spring's {@code KafkaTransactionManager} with the broker whose address is the argument. See mini-broker/CLIENTS.md. */
public final class SpringTransactions {
    private static final Duration TIMEOUT = Duration.ofSeconds(40);

    private final String source = "spring-" + System.currentTimeMillis();
    private final String target = source + "-upper-case";
    private final String bootstrap;
    private final KafkaTemplate<String, String> template;
    private final KafkaTransactionManager<String, String> transactions;

    private SpringTransactions(String bootstrap) {
        var producers = new DefaultKafkaProducerFactory<>(Map.of("bootstrap.servers", bootstrap),
            new StringSerializer(), new StringSerializer());
        producers.setTransactionIdPrefix(source + "-");
        this.bootstrap = bootstrap;
        this.template = new KafkaTemplate<>(producers);
        this.transactions = new KafkaTransactionManager<>(producers);
    }

    public static void main(String[] arguments) {
        var application = new SpringTransactions(arguments[0]);
        application.rollBackAndCommit();
        application.listen();
    }

    private void rollBackAndCommit() {
        var transaction = new TransactionTemplate(transactions);
        transaction.executeWithoutResult(status -> {
            send(source, "x");
            status.setRollbackOnly();
        });
        transaction.executeWithoutResult(status -> List.of("a", "b", "c").forEach(value -> send(source, value)));
        expect("rollback is in the log", read(source, "read_uncommitted", 4), List.of("x", "a", "b", "c"));
        expect("rollback is skipped", read(source, "read_committed", 3), List.of("a", "b", "c"));
    }

    /** The listener fails once after it has sent its result. Spring aborts the transaction, and delivers the record again. */
    private void listen() {
        var hasFailed = new AtomicBoolean();
        var properties = new ContainerProperties(source);
        properties.setKafkaAwareTransactionManager(transactions);
        properties.setMessageListener((MessageListener<String, String>) record -> {
            send(target, record.value().toUpperCase(Locale.ROOT));
            if (record.value().equals("b") && !hasFailed.getAndSet(true)) {
                throw new IllegalStateException("the listener fails on purpose");
            }
        });
        var container = new KafkaMessageListenerContainer<>(consumers("read_committed"), properties);
        container.start();
        try {
            expect("listener has written twice", read(target, "read_uncommitted", 4), List.of("A", "B", "B", "C"));
            expect("each result is read once", read(target, "read_committed", 3), List.of("A", "B", "C"));
        } finally {
            container.stop();
        }
        new TransactionTemplate(transactions).executeWithoutResult(status -> send(source, "d"));
        expect("the group continues after c", read(source, "read_committed", 1), List.of("d"));
    }

    private void send(String topic, String value) {
        template.send(topic, 0, null, value).join();
    }

    private DefaultKafkaConsumerFactory<String, String> consumers(String isolation) {
        return new DefaultKafkaConsumerFactory<>(Map.of("bootstrap.servers", bootstrap, "group.id", source,
            "isolation.level", isolation, "auto.offset.reset", "earliest", "enable.auto.commit", false),
            new StringDeserializer(), new StringDeserializer());
    }

    /** Reads from the committed offset of the listener's group, or from the beginning if there is none. */
    private List<String> read(String topic, String isolation, int count) {
        var values = new ArrayList<String>();
        var deadline = System.nanoTime() + TIMEOUT.toNanos();
        try (var consumer = consumers(isolation).createConsumer()) {
            consumer.assign(List.of(new TopicPartition(topic, 0)));
            while (values.size() < count && System.nanoTime() < deadline) {
                consumer.poll(Duration.ofMillis(200)).forEach(record -> values.add(record.value()));
            }
        }
        return values;
    }

    private static void expect(String what, List<String> found, List<String> expected) {
        if (!found.equals(expected)) {
            throw new AssertionError("%s: %s instead of %s".formatted(what, found, expected));
        }
        System.out.println("ok " + what + ": " + found);
    }
}

package shipping;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.DeadLetterPublishingRecoverer;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.util.backoff.FixedBackOff;

/**
 * The listener that a test gets as {@code CORRECT}. Reading it would spoil the search.
 *
 * <p>It should keep listening, and process each reading at least once. Only one that can't be read, or whose work has failed
 * three times, goes to the dead-letter topic.
 */
@Configuration(proxyBeanMethods = false)
class CorrectListener {
    /** This application's {@code application.properties}. */
    // tag::properties[]
    static final String PROPERTIES = """
        spring.kafka.consumer.auto-offset-reset=earliest
        spring.kafka.listener.auth-exception-retry-interval=1s
        """;
    // end::properties[]

    private final Work work;
    private final KafkaTemplate<String, String> template;

    CorrectListener(Work work, KafkaTemplate<String, String> template) {
        this.work = work;
        this.template = template;
    }

    // tag::listener[]
    @KafkaListener(topics = "readings")
    void process(ConsumerRecord<String, String> record) throws Exception {
        work.process(record.key(), Integer.parseInt(record.value()));
    }
    // end::listener[]

    // tag::handler[]
    @Bean
    DefaultErrorHandler errorHandler() {
        var deadLetters = new DeadLetterPublishingRecoverer(template);
        var handler = new DefaultErrorHandler(deadLetters, new FixedBackOff(10, 2));
        handler.addNotRetryableExceptions(NumberFormatException.class);
        return handler;
    }
    // end::handler[]
}

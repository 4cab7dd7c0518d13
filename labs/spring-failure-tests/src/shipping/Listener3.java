package shipping;

import java.net.SocketTimeoutException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.DeadLetterPublishingRecoverer;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.support.Acknowledgment;
import org.springframework.util.backoff.FixedBackOff;

/**
 * An exercise: this listener has a bug, so don't use it at work.
 *
 * <p>It should keep listening, and process each reading at least once. Only one that can't be read, or whose work has failed
 * three times, goes to the dead-letter topic.
 */
@Configuration(proxyBeanMethods = false)
class Listener3 {
    /** This application's {@code application.properties}. */
    // tag::properties[]
    static final String PROPERTIES = """
        spring.kafka.consumer.auto-offset-reset=earliest
        spring.kafka.listener.auth-exception-retry-interval=1s
        spring.kafka.listener.ack-mode=manual_immediate
        """;
    // end::properties[]

    private final Work work;
    private final KafkaTemplate<String, String> template;

    Listener3(Work work, KafkaTemplate<String, String> template) {
        this.work = work;
        this.template = template;
    }

    // tag::listener[]
    @KafkaListener(topics = "readings")
    void process(ConsumerRecord<String, String> record, Acknowledgment ack) throws Exception {
        try {
            work.process(record.key(), Integer.parseInt(record.value()));
            ack.acknowledge();
        } catch (SocketTimeoutException e) {
            // The service is only slow. We don't acknowledge, so we get this reading again.
        }
    }
    // end::listener[]

    // tag::handler[]
    @Bean
    DefaultErrorHandler errorHandler() {
        var deadLetters = new DeadLetterPublishingRecoverer(template);
        var handler = new DefaultErrorHandler(deadLetters, new FixedBackOff(10, 2));
        handler.addNotRetryableExceptions(NumberFormatException.class);
        handler.setCommitRecovered(true);
        return handler;
    }
    // end::handler[]
}

package shipping;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.util.backoff.FixedBackOff;

/**
 * An exercise: this listener has a bug, so don't use it at work.
 *
 * <p>It should keep listening, and process each reading at least once. Only one that can't be read, or whose work has failed
 * three times, goes to the dead-letter topic.
 */
@Configuration(proxyBeanMethods = false)
class Listener2 {
    /** This application's {@code application.properties}. */
    // tag::properties[]
    static final String PROPERTIES = """
        spring.kafka.consumer.auto-offset-reset=earliest
        spring.kafka.listener.auth-exception-retry-interval=1s
        """;
    // end::properties[]

    private final Work work;
    private final KafkaTemplate<String, String> template;

    Listener2(Work work, KafkaTemplate<String, String> template) {
        this.work = work;
        this.template = template;
    }

    // tag::listener[]
    @KafkaListener(topics = "readings")
    void process(ConsumerRecord<String, String> record) throws Exception {
        try {
            work.process(record.key(), Integer.parseInt(record.value()));
        } catch (NumberFormatException e) {
            template.send("readings-dlt", record.key(), record.value());
        }
    }
    // end::listener[]

    // tag::handler[]
    @Bean
    DefaultErrorHandler errorHandler() {
        return new DefaultErrorHandler((record, failure) ->
            template.send("readings-dlt", (String) record.key(), (String) record.value()),
            new FixedBackOff(10, 2));
    }
    // end::handler[]
}

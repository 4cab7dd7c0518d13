package shipping;

import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.ContainerCustomizer;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.CommonContainerStoppingErrorHandler;
import org.springframework.kafka.listener.CommonErrorHandler;
import org.springframework.kafka.listener.ConcurrentMessageListenerContainer;

/**
 * Keeps the promise of {@link CorrectListener} in another way. It retries the work itself, stops if it can't store a dead
 * letter, and starts a new consumer after a missing permission.
 */
@Configuration(proxyBeanMethods = false)
class StoppingListener {
    static final String PROPERTIES = "spring.kafka.consumer.auto-offset-reset=earliest";
    private static final int ATTEMPTS = 3;

    private final Work work;
    private final KafkaTemplate<String, String> template;

    StoppingListener(Work work, KafkaTemplate<String, String> template) {
        this.work = work;
        this.template = template;
    }

    @KafkaListener(topics = "readings")
    void process(ConsumerRecord<String, String> record) throws ExecutionException, InterruptedException {
        for (var attempt = 1; attempt <= ATTEMPTS; attempt++) {
            try {
                work.process(record.key(), Integer.parseInt(record.value()));
                return;
            } catch (Exception _) {
                // try again
            }
        }
        template.send("readings-dlt", record.key(), record.value()).get();
    }

    @Bean
    static CommonErrorHandler errorHandler() {
        return new CommonContainerStoppingErrorHandler();
    }

    @Bean
    static ContainerCustomizer<Object, Object, ConcurrentMessageListenerContainer<Object, Object>> restarts() {
        return container -> container.getContainerProperties().setRestartAfterAuthExceptions(true);
    }
}

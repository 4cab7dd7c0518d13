package shipping.spring;

import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.DeadLetterPublishingRecoverer;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.util.backoff.ExponentialBackOff;

/**
 * Decides what happens when a listener throws. A record that can't be read or is bad goes to {@code readings-dlt}, and its offset
 * is committed only when it's stored there. Other failures are retried without a limit, so an outage makes no dead letters.
 */
@Configuration
class ErrorHandling {
    private static final Logger LOG = LoggerFactory.getLogger(ErrorHandling.class);

    // tag::handler[]
    @Bean
    DefaultErrorHandler errorHandler(KafkaTemplate<?, ?> template, @Value("${shipping.longest-pause}") Duration longestPause) {
        var pauses = new ExponentialBackOff(100, 2);                 // 100 ms, 200 ms, and so on, with no last attempt
        pauses.setMaxInterval(longestPause.toMillis());
        var handler = new DefaultErrorHandler(new DeadLetterPublishingRecoverer(template), pauses);
        handler.addNotRetryableExceptions(BadReadingException.class);
        handler.setRetryListeners((record, failure, attempt) -> LOG.warn("Attempt {} has failed for {}-{}@{}",
            attempt, record.topic(), record.partition(), record.offset(), failure));
        return handler;
    }
    // end::handler[]
}

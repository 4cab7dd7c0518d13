package shipping.spring;

import java.time.Duration;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.DeadLetterPublishingRecoverer;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.support.LoggingProducerListener;
import org.springframework.kafka.support.ProducerListener;
import org.springframework.util.backoff.ExponentialBackOff;

/**
 * Decides what happens when a listener throws. A record that can't be read or is bad goes to {@code readings-dlt}, and its offset
 * is committed only when it's stored there. Other exceptions are retried without a limit, so an outage makes no dead letters.
 * An {@link Error} never gets here: it stops the listener, and the {@link Watchdog} ends the application.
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

    /** Spring would send a dead letter that is too large again and again, and never get to the next record. */
    @Bean
    ProducerListener<Object, Object> producerListener(Watchdog watchdog) {
        return new LoggingProducerListener<>() {
            @Override
            public void onError(ProducerRecord<Object, Object> record, RecordMetadata metadata, Exception failure) {
                super.onError(record, metadata, failure);
                if (failure instanceof RecordTooLargeException && record.topic().endsWith("-dlt")) {
                    watchdog.fail("a dead letter is too large for " + record.topic() + " or for its producer");
                }
            }
        };
    }
}

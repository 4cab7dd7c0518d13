package shipping.spring;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

/** Does the work for each reading. It catches nothing, so that {@link ErrorHandling} decides about each failure. */
@Component
class Monitor {
    private final Work work;

    Monitor(Work work) {
        this.work = work;
    }

    // tag::listener[]
    @KafkaListener(topics = "readings")
    void process(ConsumerRecord<String, byte[]> record) throws Exception {
        var reading = Reading.parse(record.value());
        if (record.key() == null || reading == null) {
            throw new BadReadingException("a reading needs a container and a temperature");
        }
        work.process(record.key(), reading.celsius());
    }
    // end::listener[]
}

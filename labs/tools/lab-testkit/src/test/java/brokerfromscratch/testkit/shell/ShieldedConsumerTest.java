package brokerfromscratch.testkit.shell;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A member's consumer")
class ShieldedConsumerTest {
    @Test
    @DisplayName("shields every method that this release of Kafka has")
    void complete() {
        assertThat(ShieldedConsumer.class.getMethods()).filteredOn(method -> method.getDeclaringClass() == KafkaConsumer.class)
            .as("the methods to override").isEmpty();
    }
}

package brokerfromscratch.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A check that waits for two records, and gets one")
class ReadingTest {
    private static final TopicPartition PARTITION = new TopicPartition("readings", 0);
    private static final Duration SHORT = Duration.ofMillis(20);

    private final MockConsumer<String, String> consumer = new MockConsumer<>("earliest");

    @BeforeEach
    void givenOneRecord() {
        consumer.assign(List.of(PARTITION));
        consumer.updateBeginningOffsets(Map.of(PARTITION, 0L));
        consumer.addRecord(new ConsumerRecord<>("readings", 0, 0, "key", "first"));
    }

    @Test
    @DisplayName("can judge that one if the partition has no more")
    void lost() {
        consumer.updateEndOffsets(Map.of(PARTITION, 1L));

        assertThat(Clients.next(consumer, 2, SHORT)).extracting(ConsumerRecord::value).containsExactly("first");
    }

    @Test
    @DisplayName("says what it has waited for if the partition has both")
    void late() {
        consumer.updateEndOffsets(Map.of(PARTITION, 2L));

        assertThatThrownBy(() -> Clients.next(consumer, 2, SHORT)).isInstanceOf(TimeoutException.class)
            .hasMessageStartingWith("gave up waiting for record 2 of 2 from [readings-0]");
    }
}

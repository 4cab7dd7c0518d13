package ownbroker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A partition")
class RetriesTest {
    private final Partition partition = new Partition();

    @BeforeEach
    void sixBatchesOfTwoRecords() {
        List.of(0, 2, 4, 6, 8, 10).forEach(sequence -> partition.append(Requests.batch(7, 0, sequence)));
    }

    @Test
    @DisplayName("answers retries of a producer's last five batches with their first offsets, and stores none again")
    void retries() {
        for (int sequence : List.of(10, 8, 6, 4, 2, 10, 2)) {
            assertThat(partition.append(Requests.batch(7, 0, sequence))).isEqualTo(sequence);
        }

        assertThat(partition.append(Requests.batch(7, 0, 12))).isEqualTo(12);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 14})
    @DisplayName("refuses an older retry or a batch after a gap, and doesn't remember it")
    void outOfOrder(int sequence) {
        assertThatThrownBy(() -> partition.append(Requests.batch(7, 0, sequence)))
            .isEqualTo(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER.exception());

        assertThat(partition.append(Requests.batch(7, 0, 12))).isEqualTo(12);
    }

    @ParameterizedTest(name = "producer {0}, epoch {1}")
    @CsvSource({"8, 0", "7, 1"})
    @DisplayName("counts separately for another producer or epoch")
    void otherProducer(long id, int epoch) {
        assertThat(partition.append(Requests.batch(id, epoch, 0))).isEqualTo(12);
        assertThat(partition.append(Requests.batch(id, epoch, 0))).as("its retry").isEqualTo(12);
    }

    @Test
    @DisplayName("stores the first batch of each producer that has asked for an id")
    void newIds() {
        assertThat(partition.append(Requests.batch(Topics.newProducerId().producerId(), 0, 0))).isEqualTo(12);
        assertThat(partition.append(Requests.batch(Topics.newProducerId().producerId(), 0, 0))).isEqualTo(14);
    }

    @Test
    @DisplayName("stores every batch of a producer without an id")
    void withoutId() {
        assertThat(partition.append(Requests.batch(-1, -1, -1))).isEqualTo(12);
        assertThat(partition.append(Requests.batch(-1, -1, -1))).isEqualTo(14);
    }

    @Test
    @DisplayName("refuses a damaged batch, and stores its intact retry")
    void damaged() {
        var damaged = Requests.batch(7, 0, 12);
        damaged.buffer().put(damaged.sizeInBytes() - 2, (byte) 1);

        assertThatThrownBy(() -> partition.append(damaged)).hasSameClassAs(Errors.CORRUPT_MESSAGE.exception());
        assertThat(partition.append(Requests.batch(7, 0, 12))).isEqualTo(12);
    }
}

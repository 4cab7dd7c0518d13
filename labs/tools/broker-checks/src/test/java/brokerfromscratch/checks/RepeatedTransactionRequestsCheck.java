package brokerfromscratch.checks;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Its successor may be in a later transaction, and with transaction version 1, the requests of that one look the same. */
@DisplayName("A transaction coordinator that was replaced, and doesn't know it")
class RepeatedTransactionRequestsCheck {
    private static final TopicPartition READINGS = new TopicPartition("readings", 0);

    private final CoordinatingBroker broker = new CoordinatingBroker();
    private TransactionRequests producer = TransactionRequests.of("counter");

    @BeforeEach
    void startProducer() {
        broker.create(READINGS.topic());
        producer = producer.after(broker.ask(4, producer.init(60_000)));
    }

    @Test
    @DisplayName("does not confirm AddPartitionsToTxn of transaction version 1 for a partition that it has added before")
    void addPartitions() {
        assertThat(repeatedAfterCutOff(3, producer.add(READINGS, 3))).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);
    }

    @Test
    @DisplayName("does not confirm AddOffsetsToTxn for a group that it has added before")
    void addOffsets() {
        assertThat(repeatedAfterCutOff(3, producer.addOffsets())).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);
    }

    @Test
    @DisplayName("does not confirm EndTxn of transaction version 1 with the result of the last transaction that it knows")
    void endTransaction() {
        broker.ask(3, producer.add(READINGS, 3));

        assertThat(repeatedAfterCutOff(3, producer.end(true))).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);
    }

    @Test
    @DisplayName("does not confirm a repeated InitProducerId, because another producer may have the id by now")
    void initProducerId() {
        assertThat(repeatedAfterCutOff(4, producer.init(60_000))).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);
    }

    @Test
    @DisplayName("repeats an addition of transaction version 2 without a write, because the epoch identifies the transaction")
    void addWithVersion2() {
        assertThat(repeatedAfterCutOff(4, producer.add(READINGS, 4))).isEqualTo(Errors.NONE);
    }

    @Test
    @DisplayName("does the same with a commit of transaction version 2")
    void endWithVersion2() {
        broker.ask(4, producer.add(READINGS, 4));

        assertThat(repeatedAfterCutOff(5, producer.end(true))).isEqualTo(Errors.NONE);
    }

    @Test
    @DisplayName("does not confirm an addition of transaction version 2 whose first write has timed out")
    void uncommittedAddition() {
        broker.cutOff();
        broker.ask(4, producer.add(READINGS, 4));

        assertThat(broker.error(4, producer.add(READINGS, 4))).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);
    }

    @Test
    @DisplayName("is not asked to verify a late batch by a leader that has the marker of its successor")
    void verification() {
        var commit = producer.commitOffset(READINGS, Uuid.ZERO_UUID, 42);
        broker.ask(3, producer.addOffsets());
        assertThat(broker.error(3, commit)).isEqualTo(Errors.NONE);

        broker.ask(1, producer.abortMarker(new TopicPartition("__consumer_offsets", 0), 1, 0));

        assertThat(broker.error(3, commit)).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);
    }

    private Errors repeatedAfterCutOff(int version, ApiMessage request) {
        assertThat(broker.error(version, request)).as("the first request").isEqualTo(Errors.NONE);
        assertThat(broker.error(version, request)).as("a repetition while it is the coordinator").isEqualTo(Errors.NONE);
        broker.cutOff();
        return broker.error(version, request);
    }
}

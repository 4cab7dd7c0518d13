package brokerfromscratch.checks;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.OffsetFetchResponse;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("An offset in an open transaction")
class TransactionalOffsetsOfDeletedTopicsCheck {
    private static final TopicPartition READINGS = new TopicPartition("readings", 0);

    private final CoordinatingBroker broker = new CoordinatingBroker();
    private TransactionRequests producer = TransactionRequests.of("counter");

    @BeforeEach
    void startProducer() {
        broker.create(READINGS.topic());
        producer = producer.after(broker.ask(4, producer.init(60_000)));
    }

    @Test
    @DisplayName("does not count in a new topic with the same name, even if its tombstone was rejected")
    void deletedBeforeTheCommit() {
        assertThat(broker.error(5, commit(42))).isEqualTo(Errors.NONE);
        broker.acceptWrites(false);
        broker.delete(READINGS.topic());
        broker.create(READINGS.topic());
        broker.acceptWrites(true);

        assertThat(broker.error(5, producer.end(true))).isEqualTo(Errors.NONE);

        assertThat(fetchOffset()).isEqualTo(OffsetFetchResponse.INVALID_OFFSET);
    }

    @Test
    @DisplayName("counts if it was written for the new topic")
    void writtenForTheNewTopic() {
        broker.ask(5, commit(42));
        broker.acceptWrites(false);
        broker.delete(READINGS.topic());
        broker.create(READINGS.topic());
        broker.acceptWrites(true);

        broker.ask(5, commit(3));
        broker.ask(5, producer.end(true));

        assertThat(fetchOffset()).isEqualTo(3);
    }

    @Test
    @DisplayName("is refused if its topic is deleted while the transaction is being verified")
    void deletedDuringTheVerification() {
        var reply = broker.send(5, commit(42));

        broker.delete(READINGS.topic());

        assertThat(TransactionRequests.errorOf(reply.response())).isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION);
    }

    private ApiMessage commit(long offset) {
        return producer.commitOffset(READINGS, Uuid.ZERO_UUID, offset);
    }

    private long fetchOffset() {
        OffsetFetchResponse response = broker.ask(7, producer.fetchOffset(READINGS));
        assertThat(TransactionRequests.errorOf(response)).isEqualTo(Errors.NONE);
        return response.data().topics().get(0).partitions().get(0).committedOffset();
    }
}

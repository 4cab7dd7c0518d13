package minibroker.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("When a commit uses up the epochs of a producer id,")
class LastEpochTest {
    private static final short LAST = Short.MAX_VALUE - 1;

    private final Transaction ongoing = new Transaction(LAST, TransactionState.ONGOING, Set.of(new TopicPartition("a", 0)));
    private final StoredTransaction decided = new StoredTransaction(7, -1, -1, ongoing, 60_000, 0, 0, (short) 0)
            .with(ongoing.withState(TransactionState.PREPARE_COMMIT).withNextEpoch(), 60_000, 1);
    private final StoredTransaction prepared = decided.withProducerId(9);
    private final StoredTransaction complete =
            prepared.with(TransactionStateMachine.markersWritten(prepared.transaction()), 60_000, 2);

    @Test
    @DisplayName("the markers have the old id, and the producer gets a new one")
    void changesId() {
        assertThat(List.of(decided, prepared, complete)).map(StoredTransaction::needsProducerId)
                .containsExactly(true, false, false);
        assertThat(List.of(prepared, complete)).map(StoredTransaction::producerId).containsExactly(7L, 9L);
        assertThat(List.of(prepared, complete)).map(StoredTransaction::forProducer)
                .containsOnly(new ProducerIdAndEpoch(9, (short) 0));
    }

    @Test
    @DisplayName("its retry and the next transaction are recognised, before and after the markers")
    void recognisesBothIds() {
        for (var stored : List.of(prepared, complete)) {
            assertThat(stored.hasEnded(stored.epochOf(producer(7, LAST)).orElseThrow())).isTrue();
            assertThat(stored.hasEnded(stored.epochOf(producer(7, LAST - 1)).orElseThrow())).isFalse();
            assertThat(stored.epochOf(producer(9, 0))).hasValue(stored.transaction().epoch());
            assertThat(stored.epochOf(producer(8, 0))).isEmpty();
        }
    }

    private static TransactionalProducer producer(long id, int epoch) {
        return new TransactionalProducer("billing", id, (short) epoch);
    }
}

package minibroker.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import minibroker.record.BatchRecords;
import minibroker.record.TransactionMarker;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The bytes of {@code __transaction_state} here were written by the classes TransactionLogKey and -Value of Kafka 4.4.0. */
@DisplayName("On disk,")
class TransactionFormatsTest {
    private static final HexFormat HEX = HexFormat.of();

    @Test
    @DisplayName("a transactional id has the same bytes as in Kafka")
    void key() {
        var kafka = HEX.parseHex("0000000762696c6c696e67");
        assertThat(TransactionRecordCodec.key("billing")).isEqualTo(kafka);
        assertThat(TransactionRecordCodec.readKey(ByteBuffer.wrap(kafka))).isEqualTo("billing");
    }

    @Test
    @DisplayName("a transaction has the same bytes as in Kafka, with and without partitions and tagged fields")
    void value() {
        assertStoredAs(StoredTransaction.NEW.with(Transaction.NEW.withNextEpoch(), 60_000, 2_000).withProducerId(7),
                "0001000000000000000700000000ea60000000000000000007d0ffffffffffffffff00");
        var prepared = new Transaction(Short.MAX_VALUE, TransactionState.PREPARE_COMMIT,
                Set.of(new TopicPartition("a", 0), new TopicPartition("a", 2), new TopicPartition("b", 1)));
        assertStoredAs(new StoredTransaction(7, 0, 9, prepared, 60_000, 2_000, 1_000, (short) 2),
                "000100000000000000077fff0000ea6002030261030000000000000002000262020000000100"
                        + "00000000000007d000000000000003e803000800000000000000000108000000000000000902020002");
    }

    private static void assertStoredAs(StoredTransaction stored, String kafka) {
        assertThat(HEX.formatHex(TransactionRecordCodec.value(stored))).isEqualTo(kafka);
        assertThat(TransactionRecordCodec.readValue(ByteBuffer.wrap(HEX.parseHex(kafka)))).isEqualTo(stored);
    }

    @Test
    @DisplayName("a marker has the same bytes as in Kafka")
    void marker() {
        for (var type : List.of(ControlRecordType.COMMIT, ControlRecordType.ABORT)) {
            var kafka = MemoryRecords.withEndTransactionMarker(1_000, 7, (short) 3, new EndTransactionMarker(type, 5)).buffer();
            var marker = new TransactionMarker(type == ControlRecordType.COMMIT, 5);
            assertThat(marker.toBatch(7, (short) 3, 1_000)).isEqualTo(kafka);
            assertThat(BatchRecords.of(kafka, 0)).map(TransactionMarker::of).containsExactly(marker);
        }
    }

    @Test
    @DisplayName("the snapshot of a partition's transactions keeps its format")
    void snapshot() {
        var sample = ByteBuffer.wrap(HEX.parseHex(
                "0000000000000007" + "0003" + "00000005" + "0000000000000010" + "0000000000000020" + "00000000000003e8"));
        var state = new PartitionTransactions(null, "readings-0");
        state.restore(sample.duplicate());
        assertThat(state.withOpenTransaction())
                .containsExactly(new PartitionTransactions.Producer(7, (short) 3, 5, 16, 32, 1_000));
        assertThat(state.snapshot()).isEqualTo(sample);
    }
}

package minibroker.share;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import minibroker.reconciliation.Partition;
import minibroker.share.ShareRecord.BeginningOf;
import minibroker.share.ShareRecord.Epoch;
import minibroker.share.ShareRecord.EpochOf;
import minibroker.share.ShareRecord.Member;
import minibroker.share.ShareRecord.MemberOf;
import minibroker.share.ShareRecord.StateOf;
import minibroker.share.ShareRecordCodec.Stored;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** These bytes are on disks, so later releases must read them. */
@DisplayName("The records of a share group")
class ShareRecordCodecTest {
    private static final Partition PARTITION = new Partition(new Uuid(1, 2), 3);
    private static final String STATE_KEY = "03e8 0001 67 0000000000000001 0000000000000002 00000003";

    @Test
    @DisplayName("have Kafka's bytes for a member and for the epoch")
    void membersAndEpochs() {
        assertBytes(new MemberOf("m", new Member(null, "c", "/h", List.of("a", "b"))), "000a 0001 67 0001 6d",
                "0000 00 0263 032f68 03 0261 0262 00");
        assertBytes(new EpochOf(new Epoch(7, 9)), "000b 0001 67", "0000 00000007 0000000000000009 00");
    }

    @Test
    @DisplayName("have the state of a partition in ranges, without the members that hold the locks")
    void states() {
        var ranges = List.of(new RecordRange(16, 18, RecordState.ACQUIRED, 2, Lock.UNKNOWN),
                new RecordRange(20, 21, RecordState.ARCHIVED, 5, null));

        assertBytes(new StateOf(PARTITION, new StoredState(6, 4, new ShareState(16, ranges))), STATE_KEY,
                "0000 00000006 00000004 0000000000000010 00000002"
                        + "0000000000000010 0000000000000011 01 0002  0000000000000014 0000000000000014 04 0005");
        assertBytes(new StateOf(PARTITION, null), STATE_KEY, null);
    }

    @Test
    @DisplayName("have the leader epochs after the ranges, where a reader of the older format does not look")
    void epochs() {
        var epochs = new TreeMap<>(Map.of(1, 0L, 4, 9L));

        assertBytes(new StateOf(PARTITION, new StoredState(6, 4, ShareState.startingAt(16)), epochs), STATE_KEY,
                "0000 00000006 00000004 0000000000000010 00000000  00000001 0000000000000000  00000004 0000000000000009");
    }

    @Test
    @DisplayName("have the ends of a topic's partitions under the name of the topic")
    void beginnings() {
        var ends = List.of(new Beginning.End(2, 5), new Beginning.End(-1, Long.MAX_VALUE));

        assertBytes(new BeginningOf("t", new Beginning(PARTITION.topicId(), ends)), "03e9 0001 67 0001 74",
                "0000 0000000000000001 0000000000000002  00000002 0000000000000005  ffffffff 7fffffffffffffff");
        assertBytes(new BeginningOf("t", null), "03e9 0001 67 0001 74", null);
    }

    @Test
    @DisplayName("are not read if they are cut off, or have a range before the start offset")
    void damaged() {
        for (var ranges : List.of("7fffffff", "00000001 0000000000000001 0000000000000001 00 0001")) {
            var value = bytes("0000 00000006 00000004 0000000000000010" + ranges);
            assertThatThrownBy(() -> ShareRecordCodec.read(bytes(STATE_KEY), value)).isInstanceOf(RuntimeException.class);
        }
    }

    private static void assertBytes(ShareRecord record, String key, String valueOrNull) {
        assertThat(ShareRecordCodec.key("g", record)).isEqualTo(bytes(key).array());
        assertThat(ShareRecordCodec.value(record)).isEqualTo(valueOrNull == null ? null : bytes(valueOrNull).array());
        assertThat(ShareRecordCodec.read(bytes(key), valueOrNull == null ? null : bytes(valueOrNull)))
                .isEqualTo(new Stored("g", record));
    }

    private static ByteBuffer bytes(String hex) {
        return ByteBuffer.wrap(HexFormat.of().parseHex(hex.replace(" ", "")));
    }
}

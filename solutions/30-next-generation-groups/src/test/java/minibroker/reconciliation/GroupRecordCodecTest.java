package minibroker.reconciliation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import minibroker.reconciliation.GroupRecord.AssignmentOf;
import minibroker.reconciliation.GroupRecord.GroupEpoch;
import minibroker.reconciliation.GroupRecord.MemberOf;
import minibroker.reconciliation.GroupRecord.TargetEpoch;
import minibroker.reconciliation.GroupRecord.TargetOf;
import minibroker.reconciliation.GroupRecord.TopicsOf;
import minibroker.reconciliation.GroupRecordCodec.Stored;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The samples were written by the classes of kafka-group-coordinator 4.4.0. */
@DisplayName("A record of a group")
class GroupRecordCodecTest {
    private static final Partition FIRST = new Partition(new Uuid(1, 2), 0);
    private static final Partition SECOND = new Partition(new Uuid(1, 2), 1);
    private static final String TOPIC = "00000000000000010000000000000002";

    private record Sample(GroupRecord record, String key, String value) {}

    private static final List<Sample> SAMPLES = List.of(
            new Sample(new GroupEpoch(6, 77), "0003 000167", "0000 00000006 01 00 08 000000000000004d"),
            new Sample(new MemberOf("m", new Member("i", null, "c", "/h", List.of("t"), "r.*", 300_000, "range", null)),
                    "0005 000167 00016d", "0000 0269 00 0263 032f68 02 0274 04722e2a 000493e0 0672616e6765 00"),
            new Sample(new MemberOf("m", new Member(null, null, "c", "/h", List.of("t"), "", 300_000, null,
                    new ClassicMemberMetadata(45_000, Map.of("range", bytes("0102"))))), "0005 000167 00016d",
                    "0000 00 00 0263 032f68 02 0274 01 000493e0 00 01 00 11 01 0000afc8 02 0672616e6765 030102 00 00"),
            new Sample(new TargetEpoch(6), "0006 000167", "0000 00000006 00"),
            new Sample(new TargetOf("m", Set.of(FIRST)), "0007 000167 00016d", "0000 02" + TOPIC + "02 00000000 00 00"),
            new Sample(new AssignmentOf("m", new CurrentAssignment(new Assignment(5, Set.of(FIRST), Set.of(SECOND)), 4,
                    Map.of(FIRST, 2, SECOND, 3), false)), "0008 000167 00016d", "0000 00000005 00000004 01"
                    + "02" + TOPIC + "02 00000000 01 00 05 02 00000002 02" + TOPIC + "02 00000001 01 00 05 02 00000003 00"),
            new Sample(new TopicsOf("r.*", List.of("rt")), "0010 000167 0003722e2a",
                    "0000 02 037274 0000000000000000 0000000000000000 00"));

    @Test
    @DisplayName("has the same bytes as in Kafka")
    void isWritten() {
        for (var sample : SAMPLES) {
            assertThat(GroupRecordCodec.key("g", sample.record())).isEqualTo(bytes(sample.key()).array());
            assertThat(GroupRecordCodec.value(sample.record())).isEqualTo(bytes(sample.value()).array());
        }
    }

    @Test
    @DisplayName("is read from those bytes, and is a tombstone without a value")
    void isRead() {
        for (var sample : SAMPLES) {
            var key = bytes(sample.key());
            assertThat(GroupRecordCodec.read(key, bytes(sample.value()))).isEqualTo(new Stored("g", sample.record()));
            assertThat(GroupRecordCodec.read(key, null).record()).hasSameClassAs(sample.record())
                    .returns(null, GroupRecord::value);
        }
    }

    private static ByteBuffer bytes(String hex) {
        return ByteBuffer.wrap(HexFormat.of().parseHex(hex.replace(" ", "")));
    }
}

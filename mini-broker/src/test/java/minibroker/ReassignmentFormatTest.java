package minibroker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import minibroker.metadata.MetadataRecord;
import minibroker.reassignment.ReassignmentRecord;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The metadata of a reassignment")
class ReassignmentFormatTest {
    private static final Uuid ID = new Uuid(7, 8);
    private static final String PARTITION_5 = "0000000000000007 0000000000000008 00000005";

    @Test
    @DisplayName("is read from the bytes that version 3 of the data directory has")
    void samples() throws IOException {
        assertThat(decode("1e" + PARTITION_5 + "00000001 00000001  00000002 00000003 00000002"))
                .isEqualTo(new ReassignmentRecord(ID, 5, List.of(1), List.of(3, 2)));
        assertThat(decode("1f" + PARTITION_5)).isEqualTo(new ReassignmentRecord.Ended(ID, 5));
    }

    private static MetadataRecord decode(String hex) throws IOException {
        return MetadataRecords.codec().decode(ByteBuffer.wrap(HexFormat.of().parseHex(hex.replace(" ", ""))), 0);
    }
}

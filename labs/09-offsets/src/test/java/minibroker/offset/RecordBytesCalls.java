package minibroker.offset;

import brokerfromscratch.testkit.random.From;
import java.util.HexFormat;
import java.util.Objects;
import minibroker.offset.CoordinatorRecord.OffsetCommit;
import org.apache.kafka.common.TopicPartition;

/** The random calls of step 2. They return the bytes. */
public final class RecordBytesCalls {
    public String key(String group, String topic, @From(0) int partition) {
        return hex(CoordinatorRecordCodec.key(new OffsetCommit(Objects.toString(group, "g"),
            new TopicPartition(Objects.toString(topic, "t"), partition), null)));
    }

    public String value(@From(0) long offset, @From(-1) int leaderEpoch, String metadata, @From(0) long commitTimestampMs) {
        return hex(CoordinatorRecordCodec.value(new OffsetCommit("g", new TopicPartition("t", 0),
            new OffsetAndMetadata(offset, leaderEpoch, Objects.toString(metadata, ""), commitTimestampMs))));
    }

    private static String hex(byte[] bytes) {
        return bytes == null ? null : HexFormat.ofDelimiter(" ").formatHex(bytes, 0, Math.min(bytes.length, 60))
            + " (" + bytes.length + " bytes)";
    }
}

package minibroker.metadata;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.TreeMap;
import minibroker.metadata.MetadataRecord.BrokerRegistrationChangeRecord;
import minibroker.metadata.MetadataRecord.ClusterIdRecord;
import minibroker.metadata.MetadataRecord.ConfigRecord;
import minibroker.metadata.MetadataRecord.PartitionRecord;
import minibroker.metadata.MetadataRecord.RegisterBrokerRecord;
import minibroker.metadata.MetadataRecord.RemoveTopicRecord;
import minibroker.metadata.MetadataRecord.TopicRecord;
import minibroker.metadata.MetadataRecord.UnregisterBrokerRecord;

/**
 * Converts metadata records to bytes and back. The bytes are the value of a record in the log of {@code __cluster_metadata}:
 *
 * <pre>
 *   kind     int8   Kafka's number for this kind of record, its "apiKey"
 *   fields          in the order in which the Java record declares them, see FieldFormat
 * </pre>
 *
 * <p>So the declaration of a record is its format, and a record that a release has written must not change any more: add a
 * new kind instead. Kafka has versioned schemas ({@code metadata/src/main/resources/common/metadata}). Its tools can read our
 * data logs, but not this one.
 */
public final class MetadataRecordCodec {
    private record Kind(Class<?> type, FieldFormat format) {}

    private final TreeMap<Byte, Kind> kinds = new TreeMap<>();

    /** A codec for the records of this layer. */
    public MetadataRecordCodec() {
        with(0, RegisterBrokerRecord.class);
        with(1, UnregisterBrokerRecord.class);
        with(2, TopicRecord.class);
        with(3, PartitionRecord.class);
        with(4, ConfigRecord.class);
        with(9, RemoveTopicRecord.class);
        with(17, BrokerRegistrationChangeRecord.class);
        with(35, OfflineReplicas.OfflineReplicasRecord.class);
        with(36, EligibleReplicas.CandidatesRecord.class);
        with(100, ClusterIdRecord.class);
    }

    /** Adds a kind of record, for example one of a later layer. */
    public MetadataRecordCodec with(int number, Class<? extends MetadataRecord> type) {
        if (kinds.putIfAbsent((byte) number, new Kind(type, FieldFormat.of(type))) != null) {
            throw new IllegalStateException("broken invariant: two kinds of metadata record have the number " + number);
        }
        return this;
    }

    /** Returns the bytes of a record. Any thread may call this. */
    public byte[] encode(MetadataRecord record) {
        var kind = kinds.entrySet().stream().filter(each -> each.getValue().type() == record.getClass()).findFirst()
                .orElseThrow(() -> new IllegalStateException("broken invariant: the codec does not know " + record));
        var bytes = new ByteArrayOutputStream();
        try {
            var out = new DataOutputStream(bytes);
            out.writeByte(kind.getKey());
            kind.getValue().format().writer().write(record, out);
        } catch (Exception e) {
            throw new IllegalStateException("broken invariant: cannot encode " + record, e);
        }
        return bytes.toByteArray();
    }

    /**
     * Decodes the record that fills all of {@code value}. Damaged bytes are never skipped or repaired, because brokers would
     * then disagree about the cluster.
     *
     * @param offset where the record is in its log, for the message of the exception
     */
    public MetadataRecord decode(ByteBuffer value, long offset) throws IOException {
        var start = value.position();
        var name = "no kind";
        try {
            var number = value.get();
            name = "kind " + number;
            var kind = kinds.get(number);
            if (kind == null) {
                throw new IllegalArgumentException("unknown kind");
            }
            name = kind.type().getSimpleName();
            var record = (MetadataRecord) kind.format().reader().read(value);
            if (value.hasRemaining()) {
                throw new IllegalArgumentException(value.remaining() + " bytes too many");
            }
            return record;
        } catch (Exception e) {
            throw new IOException("the metadata record at offset %d (%s) cannot be read after its first %d bytes: %s"
                    .formatted(offset, name, value.position() - start, e), e);
        }
    }
}

package brokerfromscratch.testkit.shell;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import minibroker.share.RecordState;
import minibroker.transaction.TransactionState;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.types.CompactArrayOf;
import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Struct;
import org.apache.kafka.common.protocol.types.Type;

/**
 * Turns the records of {@code __consumer_offsets} and {@code __transaction_state} into words. The broker's codecs describe the
 * layouts: {@code CoordinatorRecordCodec}, {@code GroupRecordCodec}, {@code ShareRecordCodec} and {@code TransactionRecordCodec}.
 * They are not used here, because a learner's unfinished class may have replaced one.
 */
final class InternalRecords {
    private InternalRecords() {}

    /** Returns nothing for another topic, or for bytes with another layout. */
    static Optional<String> inWords(String topic, byte[] key, byte[] value) {
        try {
            return switch (topic) {
                case Topic.GROUP_METADATA_TOPIC_NAME -> Optional.of(ofGroup(ByteBuffer.wrap(key), value));
                case Topic.TRANSACTION_STATE_TOPIC_NAME -> Optional.of("transaction "
                    + string(ByteBuffer.wrap(key).position(Short.BYTES)) + is(value, InternalRecords::transaction));
                default -> Optional.empty();
            };
        } catch (RuntimeException otherLayout) {
            return Optional.empty();
        }
    }

    private static String ofGroup(ByteBuffer key, byte[] value) {
        var kind = key.getShort();
        var group = "group " + string(key);
        return switch (kind) {
            case 1 -> group + ", " + string(key) + "-" + key.getInt() + is(value, fields -> "committed " + fields.getLong());
            case 2 -> group + is(value, InternalRecords::classicGroup);
            case 3, 11 -> group + is(value, fields -> "epoch " + fields.getInt());
            case 5, 10 -> group + ", member " + string(key) + is(value, fields -> "its client and subscription");
            case 6 -> group + ", targets" + is(value, fields -> "for epoch " + fields.getInt());
            case 7 -> group + ", target of " + string(key) + is(value, InternalRecords::partitions);
            case 8 -> group + ", assignment of " + string(key)
                + is(value, fields -> "epoch " + fields.getInt() + ", " + partitions(skip(fields, Integer.BYTES + 1)));
            case 1000 -> group + ", partition " + skip(key, 2 * Long.BYTES).getInt() + is(value, InternalRecords::shareState);
            case 1001 -> group + ", topic " + string(key) + is(value, fields -> "its end when the group began with it");
            default -> group + ", record of kind " + kind + " = " + RecordWords.field(value);
        };
    }

    /** Each value begins with its version. */
    private static String is(byte[] value, Function<ByteBuffer, String> words) {
        return " = " + (value == null ? null : words.apply(ByteBuffer.wrap(value).position(Short.BYTES)));
    }

    private static String classicGroup(ByteBuffer value) {
        string(value);                                                      // the protocol type
        var generation = value.getInt();
        var assignor = string(value);
        string(value);                                                      // the leader
        var members = new ArrayList<String>();
        for (int left = skip(value, Long.BYTES).getInt(); left > 0; left--) {
            members.add(classicMember(value));
        }
        return "generation " + generation + ", " + (members.isEmpty() ? "no members" : assignor + ": " + Screen.list(members));
    }

    private static String classicMember(ByteBuffer value) {
        string(value);                                                      // the member id
        string(value);                                                      // the instance id
        var clientId = string(value);
        string(value);                                                      // the host
        Type.BYTES.read(skip(value, 2 * Integer.BYTES));                    // two timeouts, and the subscription
        var assignment = (ByteBuffer) Type.BYTES.read(value);
        return clientId + " "
            + (assignment.hasRemaining() ? ConsumerProtocol.deserializeAssignment(assignment).partitions() : "[]");
    }

    /** Returns the numbers of the partitions, in one list for each topic. The record has only the ids of the topics. */
    private static String partitions(ByteBuffer value) {
        var topic = new Schema(new Field("id", Type.UUID), new Field("partitions", new CompactArrayOf(Type.INT32)),
            Field.TaggedFieldsSection.of());
        var lists = Stream.of((Object[]) new CompactArrayOf(topic).read(value))
            .map(each -> List.of((Object[]) ((Struct) each).get("partitions"))).toList();
        return lists.isEmpty() ? "no partitions" : "partitions " + Screen.list(lists);
    }

    private static String shareState(ByteBuffer value) {
        var parts = new ArrayList<>(List.of("start offset " + skip(value, 2 * Integer.BYTES).getLong()));
        for (int left = value.getInt(); left > 0; left--) {
            parts.add("%d to %d %s (deliveries: %d)"
                .formatted(value.getLong(), value.getLong(), RecordState.of(value.get()), value.getShort()));
        }
        return Screen.list(parts);
    }

    private static String transaction(ByteBuffer value) {
        var producer = "producer " + value.getLong() + " in epoch " + value.getShort();
        return TransactionState.values()[skip(value, Integer.BYTES).get()].protocolName() + ", " + producer;
    }

    private static String string(ByteBuffer fields) {
        return (String) Type.NULLABLE_STRING.read(fields);
    }

    private static ByteBuffer skip(ByteBuffer fields, int bytes) {
        return fields.position(fields.position() + bytes);
    }
}

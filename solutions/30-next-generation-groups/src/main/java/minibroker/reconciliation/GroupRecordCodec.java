package minibroker.reconciliation;

import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import minibroker.reconciliation.GroupRecord.AssignmentOf;
import minibroker.reconciliation.GroupRecord.GroupEpoch;
import minibroker.reconciliation.GroupRecord.MemberOf;
import minibroker.reconciliation.GroupRecord.TargetEpoch;
import minibroker.reconciliation.GroupRecord.TargetOf;
import minibroker.reconciliation.GroupRecord.TopicsOf;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.types.CompactArrayOf;
import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.SchemaException;
import org.apache.kafka.common.protocol.types.Struct;
import org.apache.kafka.common.protocol.types.Type;
import org.apache.kafka.common.utils.Utils;

/**
 * Turns a {@link GroupRecord} into the key and value of a record, in Kafka's own formats, so that Kafka's tools can read the log.
 *
 * <pre>
 *   key    int16 kind │ string group │ string member or regular expression, except for the two epochs
 *   value  int16 0    │ the fields of the kind's schema
 * </pre>
 *
 * <p>Kafka: the schemas {@code ConsumerGroup*Key.json} and {@code ConsumerGroup*Value.json} of {@code group-coordinator}.
 */
final class GroupRecordCodec {
    /** A record, and the group to which it belongs. */
    record Stored(String groupId, GroupRecord record) {}

    private static final short GROUP_EPOCH = 3;
    private static final short MEMBER = 5;
    private static final short TARGET_EPOCH = 6;
    private static final short TARGET = 7;
    private static final short ASSIGNMENT = 8;
    private static final short REGEX = 16;
    private static final short VALUE_VERSION = 0;
    private static final byte STABLE = 0;
    private static final byte REVOKING = 1;
    private static final byte WAITING = 2;
    private static final String TAGS = "_tagged_fields";

    private static final Schema TOPIC = new Schema(
            new Field("topicId", Type.UUID),
            new Field("partitions", new CompactArrayOf(Type.INT32)),
            Field.TaggedFieldsSection.of(0, new Field("assignmentEpochs", CompactArrayOf.nullable(Type.INT32))));

    private static final Schema PROTOCOL = new Schema(
            new Field("name", Type.COMPACT_STRING),
            new Field("subscription", Type.COMPACT_BYTES),
            Field.TaggedFieldsSection.of());

    private static final Schema CLASSIC = new Schema(
            new Field("isPresent", Type.BOOLEAN),                 // how Kafka writes a structure that may be null
            new Field("sessionTimeoutMs", Type.INT32),
            new Field("protocols", new CompactArrayOf(PROTOCOL)),
            Field.TaggedFieldsSection.of());

    private static final Map<Short, Schema> VALUES = new TreeMap<>();

    static {
        VALUES.put(GROUP_EPOCH, new Schema(
                new Field("epoch", Type.INT32),
                Field.TaggedFieldsSection.of(0, new Field("metadataHash", Type.INT64))));
        VALUES.put(MEMBER, new Schema(
                new Field("instanceId", Type.COMPACT_NULLABLE_STRING),
                new Field("rackId", Type.COMPACT_NULLABLE_STRING),
                new Field("clientId", Type.COMPACT_STRING),
                new Field("clientHost", Type.COMPACT_STRING),
                new Field("topics", new CompactArrayOf(Type.COMPACT_STRING)),
                new Field("regex", Type.COMPACT_NULLABLE_STRING),
                new Field("rebalanceTimeoutMs", Type.INT32),
                new Field("assignor", Type.COMPACT_NULLABLE_STRING),
                Field.TaggedFieldsSection.of(0, new Field("classic", CLASSIC))));
        VALUES.put(TARGET_EPOCH, new Schema(new Field("epoch", Type.INT32), Field.TaggedFieldsSection.of()));
        VALUES.put(TARGET, new Schema(new Field("topics", new CompactArrayOf(TOPIC)), Field.TaggedFieldsSection.of()));
        VALUES.put(ASSIGNMENT, new Schema(
                new Field("epoch", Type.INT32),
                new Field("previousEpoch", Type.INT32),
                new Field("state", Type.INT8),
                new Field("assigned", new CompactArrayOf(TOPIC)),
                new Field("revoking", new CompactArrayOf(TOPIC)),
                Field.TaggedFieldsSection.of()));
        VALUES.put(REGEX, new Schema(
                new Field("topics", new CompactArrayOf(Type.COMPACT_STRING)),
                new Field("metadataVersion", Type.INT64),         // these two tell Kafka when to match again; we write 0
                new Field("timestampMs", Type.INT64),
                Field.TaggedFieldsSection.of()));
    }

    private GroupRecordCodec() {}

    // ---- writing ----

    static byte[] key(String groupId, GroupRecord record) {
        return switch (record) {
            case GroupEpoch _ -> key(GROUP_EPOCH, groupId);
            case MemberOf(var memberId, _) -> key(MEMBER, groupId, memberId);
            case TargetEpoch _ -> key(TARGET_EPOCH, groupId);
            case TargetOf(var memberId, _) -> key(TARGET, groupId, memberId);
            case AssignmentOf(var memberId, _) -> key(ASSIGNMENT, groupId, memberId);
            case TopicsOf(var regex, _) -> key(REGEX, groupId, regex);
        };
    }

    private static byte[] key(short kind, String... names) {
        var key = ByteBuffer.allocate(Short.BYTES + Stream.of(names).mapToInt(Type.STRING::sizeOf).sum()).putShort(kind);
        Stream.of(names).forEach(name -> Type.STRING.write(key, name));
        return key.array();
    }

    /** Returns null for a tombstone. */
    static byte[] value(GroupRecord record) {
        if (record.value() == null) {
            return null;
        }
        var fields = fields(record);
        var value = ByteBuffer.allocate(Short.BYTES + fields.sizeOf()).putShort(VALUE_VERSION);
        fields.writeTo(value);
        return value.array();
    }

    private static Struct fields(GroupRecord record) {
        return switch (record) {
            case GroupEpoch(var epoch, var topicsHash) ->
                struct(GROUP_EPOCH, epoch).set(TAGS, new TreeMap<>(Map.of(0, topicsHash)));
            case MemberOf(_, var member) ->
                struct(MEMBER, member.instanceId(), member.rackId(), member.clientId(), member.clientHost(),
                        member.topics().toArray(), member.regex(), member.rebalanceTimeoutMs(), member.assignor())
                        .set(TAGS, new TreeMap<>(member.isClassic() ? Map.of(0, fields(member.classic())) : Map.of()));
            case TargetEpoch(var epoch) -> struct(TARGET_EPOCH, epoch);
            case TargetOf(_, var partitions) -> struct(TARGET, (Object) topics(partitions, null));
            case AssignmentOf(_, var current) -> {
                var revoking = current.assignment().revoking();
                var state = !revoking.isEmpty() ? REVOKING : current.isWaiting() ? WAITING : STABLE;
                yield struct(ASSIGNMENT, current.epoch(), current.previousEpoch(), state,
                        topics(current.assignment().assigned(), current), topics(revoking, current));
            }
            case TopicsOf(_, var topics) -> struct(REGEX, topics.toArray(), 0L, 0L);
        };
    }

    private static Struct fields(ClassicMemberMetadata classic) {
        return struct(CLASSIC, true, classic.sessionTimeoutMs(), classic.protocols().entrySet().stream()
                .map(protocol -> struct(PROTOCOL, protocol.getKey(), protocol.getValue().duplicate())).toArray());
    }

    private static Struct struct(short kind, Object... fields) {
        return struct(VALUES.get(kind), fields);
    }

    /** Takes the fields in the order of the schema. */
    private static Struct struct(Schema schema, Object... fields) {
        var struct = new Struct(schema).set(TAGS, new TreeMap<>());
        for (int i = 0; i < fields.length; i++) {
            struct.set(struct.schema().get(i), fields[i]);
        }
        return struct;
    }

    /** The partitions of a target have no epochs. */
    private static Object[] topics(Set<Partition> partitions, CurrentAssignment epochsOrNull) {
        return Partition.byTopic(partitions).entrySet().stream().map(topic -> {
            var tags = new TreeMap<Integer, Object>();
            if (epochsOrNull != null) {
                tags.put(0, topic.getValue().stream().map(number -> new Partition(topic.getKey(), number))
                        .map(epochsOrNull::since).toArray());
            }
            return new Struct(TOPIC).set("topicId", topic.getKey()).set("partitions", topic.getValue().toArray()).set(TAGS, tags);
        }).toArray();
    }

    // ---- reading ----

    /** Returns whether the key is that of a {@link GroupRecord}. */
    static boolean isKnown(ByteBuffer keyOrNull) {
        return keyOrNull != null && keyOrNull.remaining() >= Short.BYTES
                && VALUES.containsKey(keyOrNull.getShort(keyOrNull.position()));
    }

    /** Throws a runtime exception if the bytes are not such a record. */
    static Stored read(ByteBuffer keyBytes, ByteBuffer valueOrNull) {
        var key = keyBytes.slice();
        var kind = key.getShort();
        var groupId = string(key);
        var value = Optional.ofNullable(valueOrNull).map(bytes -> fields(kind, bytes.slice()));
        return new Stored(groupId, switch (kind) {
            case GROUP_EPOCH -> new GroupEpoch(value.map(fields -> fields.getInt("epoch")).orElse(null),
                    (long) value.map(GroupRecordCodec::tag).orElse(0L));
            case TARGET_EPOCH -> new TargetEpoch(value.map(fields -> fields.getInt("epoch")).orElse(null));
            case MEMBER -> new MemberOf(string(key), value.map(GroupRecordCodec::member).orElse(null));
            case TARGET -> new TargetOf(string(key), value.map(fields -> epochs(fields, "topics").keySet()).orElse(null));
            case ASSIGNMENT -> new AssignmentOf(string(key), value.map(GroupRecordCodec::assignment).orElse(null));
            default -> new TopicsOf(string(key), value.map(GroupRecordCodec::topicNames).orElse(null));
        });
    }

    private static String string(ByteBuffer key) {
        return (String) Type.STRING.read(key);
    }

    private static Struct fields(short kind, ByteBuffer value) {
        if (value.getShort() != VALUE_VERSION) {
            throw new SchemaException("expected version " + VALUE_VERSION + ", found " + value.getShort(0));
        }
        return VALUES.get(kind).read(value);
    }

    /** Returns the only tagged field, or null. */
    private static Object tag(Struct fields) {
        return ((Map<?, ?>) fields.get(TAGS)).get(0);
    }

    private static Member member(Struct fields) {
        return new Member(fields.getString("instanceId"), fields.getString("rackId"), fields.getString("clientId"),
                fields.getString("clientHost"), topicNames(fields), Objects.requireNonNullElse(fields.getString("regex"), ""),
                fields.getInt("rebalanceTimeoutMs"), fields.getString("assignor"),
                tag(fields) instanceof Struct classic ? classic(classic) : null);
    }

    /** Copies the subscriptions, because the buffer of the log is used again. */
    private static ClassicMemberMetadata classic(Struct fields) {
        var protocols = new LinkedHashMap<String, ByteBuffer>();
        Stream.of(fields.getArray("protocols")).map(Struct.class::cast).forEach(each ->
                protocols.put(each.getString("name"), ByteBuffer.wrap(Utils.toArray((ByteBuffer) each.get("subscription")))));
        return new ClassicMemberMetadata(fields.getInt("sessionTimeoutMs"), protocols);
    }

    private static List<String> topicNames(Struct fields) {
        return Member.sorted(Stream.of(fields.getArray("topics")).map(String.class::cast));
    }

    private static CurrentAssignment assignment(Struct fields) {
        var since = epochs(fields, "assigned");
        var revoking = epochs(fields, "revoking");
        var assignment = new Assignment(fields.getInt("epoch"), since.keySet(), revoking.keySet());
        since.putAll(revoking);
        return new CurrentAssignment(assignment, fields.getInt("previousEpoch"), since, (byte) fields.get("state") == WAITING);
    }

    /** Returns the partitions in a field, each with the epoch in which it was assigned, or with 0. */
    private static Map<Partition, Integer> epochs(Struct fields, String name) {
        var epochs = new TreeMap<Partition, Integer>();
        for (var each : fields.getArray(name)) {
            var topic = (Struct) each;
            var numbers = topic.getArray("partitions");
            for (int i = 0; i < numbers.length; i++) {
                epochs.put(new Partition((Uuid) topic.get("topicId"), (int) numbers[i]),
                        tag(topic) instanceof Object[] since ? (int) since[i] : 0);
            }
        }
        return epochs;
    }
}

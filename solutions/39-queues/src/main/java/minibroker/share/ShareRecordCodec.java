package minibroker.share;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import minibroker.reconciliation.Partition;
import minibroker.share.ShareRecord.BeginningOf;
import minibroker.share.ShareRecord.Epoch;
import minibroker.share.ShareRecord.EpochOf;
import minibroker.share.ShareRecord.Member;
import minibroker.share.ShareRecord.MemberOf;
import minibroker.share.ShareRecord.StateOf;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.types.CompactArrayOf;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.apache.kafka.common.protocol.types.Type;

/**
 * The bytes of a {@link ShareRecord}. Each key begins with its kind and the group's id, and each value with the version 0.
 *
 * <pre>
 *   kind   rest of the key             rest of the value
 *     10   member id                   rack, client id, client host, topics, no tagged fields
 *     11                               int32 epoch, int64 hash of the topics, no tagged fields
 *   1000   topic id, int32 partition   int32 state epoch, int32 leader epoch, int64 start offset, int32 number of ranges,
 *                                      and for each: int64 first offset, int64 last offset, int8 state, int16 deliveries;
 *                                      then, up to the end, for each leader epoch: int32 epoch, int64 first offset
 *   1001   topic name                  topic id, and for each partition: int32 leader epoch, int64 offset
 * </pre>
 *
 * <p>The first two are Kafka's {@code ShareGroupMemberMetadata} and {@code ShareGroupMetadata}. The others are our own, because
 * Kafka has a topic and a coordinator only for these states. The <i>older format</i> has neither the leader epochs
 * of a state nor the last kind, and a broker that knows only that format ignores both.
 *
 * <p>A {@link LeaderLog} travels in a tagged field of ReadShareGroupState: its three offsets, and then its epochs as above.
 * WriteShareGroupState has two for {@link SuspectHolders}: a range of the request can have its member's id in UTF-8, and a
 * partition of the response has the int64 first offsets of the ranges that are refused.
 */
final class ShareRecordCodec {
    /** A record, and the group to which it belongs. */
    record Stored(String groupId, ShareRecord record) {}

    private static final short MEMBER = 10;
    private static final short EPOCH = 11;
    private static final short STATE = 1000;
    private static final short BEGINNING = 1001;
    private static final int LEADER_LOG_TAG = 10_000;               // far from those that Kafka may use one day
    private static final int SUSPECTS_TAG = 10_001;
    private static final short VALUE_VERSION = 0;
    private static final byte NO_TAGGED_FIELDS = 0;
    private static final int RANGE_BYTES = 19;
    private static final int EPOCH_BYTES = 12;
    private static final Type TOPICS = new CompactArrayOf(Type.COMPACT_STRING);

    private ShareRecordCodec() {}

    // ---- writing ----

    static byte[] key(String groupId, ShareRecord record) {
        return switch (record) {
            case EpochOf _ -> bytes(List.of(Type.INT16, Type.STRING), EPOCH, groupId);
            case MemberOf(var memberId, _) -> bytes(List.of(Type.INT16, Type.STRING, Type.STRING), MEMBER, groupId, memberId);
            case StateOf(var partition, _, _) -> bytes(List.of(Type.INT16, Type.STRING, Type.UUID, Type.INT32), STATE, groupId,
                    partition.topicId(), partition.number());
            case BeginningOf(var topic, _) -> bytes(List.of(Type.INT16, Type.STRING, Type.STRING), BEGINNING, groupId, topic);
        };
    }

    /** Returns null for a tombstone. */
    static byte[] value(ShareRecord record) {
        if (record.value() == null) {
            return null;
        }
        return switch (record) {
            case EpochOf(var epoch) -> bytes(List.of(Type.INT16, Type.INT32, Type.INT64, Type.INT8), VALUE_VERSION,
                    epoch.number(), epoch.topicsHash(), NO_TAGGED_FIELDS);
            case MemberOf(_, var member) -> bytes(List.of(Type.INT16, Type.COMPACT_NULLABLE_STRING, Type.COMPACT_STRING,
                    Type.COMPACT_STRING, TOPICS, Type.INT8), VALUE_VERSION, member.rackId(), member.clientId(),
                    member.clientHost(), member.topics().toArray(), NO_TAGGED_FIELDS);
            case StateOf(_, var stored, var epochs) -> value(stored, epochs);
            case BeginningOf(_, var beginning) -> value(beginning);
        };
    }

    private static byte[] value(Beginning beginning) {
        var value = ByteBuffer.allocate(Short.BYTES + 2 * Long.BYTES + beginning.ends().size() * EPOCH_BYTES);
        Type.UUID.write(value.putShort(VALUE_VERSION), beginning.topicId());
        beginning.ends().forEach(end -> value.putInt(end.leaderEpoch()).putLong(end.offset()));
        return value.array();
    }

    private static byte[] value(StoredState stored, NavigableMap<Integer, Long> epochs) {
        var ranges = stored.state().ranges();
        var value = ByteBuffer.allocate(Short.BYTES + 3 * Integer.BYTES + Long.BYTES + ranges.size() * RANGE_BYTES
                        + epochs.size() * EPOCH_BYTES)
                .putShort(VALUE_VERSION).putInt(stored.stateEpoch()).putInt(stored.leaderEpoch())
                .putLong(stored.state().startOffset()).putInt(ranges.size());
        ranges.forEach(range -> value.putLong(range.first()).putLong(range.end() - 1).put(range.state().id())
                .putShort((short) range.deliveries()));
        return endWith(epochs, value);
    }

    static RawTaggedField field(LeaderLog log) {
        var bytes = ByteBuffer.allocate(3 * Long.BYTES + log.epochs().size() * EPOCH_BYTES)
                .putLong(log.resetOffset()).putLong(log.startOffset()).putLong(log.endOffset());
        return new RawTaggedField(LEADER_LOG_TAG, endWith(log.epochs(), bytes));
    }

    static RawTaggedField field(Lock ofSuspects) {
        return new RawTaggedField(SUSPECTS_TAG, ofSuspects.memberId().getBytes(UTF_8));
    }

    static RawTaggedField field(List<Long> refused) {
        var bytes = ByteBuffer.allocate(refused.size() * Long.BYTES);
        refused.forEach(bytes::putLong);
        return new RawTaggedField(SUSPECTS_TAG, bytes.array());
    }

    private static byte[] endWith(NavigableMap<Integer, Long> epochs, ByteBuffer bytes) {
        epochs.forEach((epoch, offset) -> bytes.putInt(epoch).putLong(offset));
        return bytes.array();
    }

    private static byte[] bytes(List<Type> types, Object... fields) {
        var bytes = ByteBuffer.allocate(IntStream.range(0, fields.length).map(i -> types.get(i).sizeOf(fields[i])).sum());
        IntStream.range(0, fields.length).forEach(i -> types.get(i).write(bytes, fields[i]));
        return bytes.array();
    }

    // ---- reading ----

    static boolean isKnown(ByteBuffer keyOrNull) {
        return keyOrNull != null && keyOrNull.remaining() >= Short.BYTES
                && List.of(MEMBER, EPOCH, STATE, BEGINNING).contains(keyOrNull.getShort(keyOrNull.position()));
    }

    /** Throws a runtime exception if the bytes are not such a record. */
    static Stored read(ByteBuffer keyBytes, ByteBuffer valueOrNull) {
        var key = keyBytes.slice();
        var kind = key.getShort();
        var groupId = (String) Type.STRING.read(key);
        var value = Optional.ofNullable(valueOrNull).map(ByteBuffer::slice);
        if (value.isPresent() && value.get().getShort() != VALUE_VERSION) {
            throw new IllegalArgumentException("its value has an unknown version");
        }
        return new Stored(groupId, switch (kind) {
            case MEMBER -> new MemberOf((String) Type.STRING.read(key), value.map(ShareRecordCodec::member).orElse(null));
            case EPOCH -> new EpochOf(value.map(fields -> new Epoch(fields.getInt(), fields.getLong())).orElse(null));
            case BEGINNING -> new BeginningOf((String) Type.STRING.read(key),
                    value.map(ShareRecordCodec::beginning).orElse(null));
            default -> new StateOf(new Partition((Uuid) Type.UUID.read(key), key.getInt()),
                    value.map(ShareRecordCodec::state).orElse(null), epochs(value.orElse(ByteBuffer.allocate(0))));
        });
    }

    private static Member member(ByteBuffer value) {
        return new Member((String) Type.COMPACT_NULLABLE_STRING.read(value), (String) Type.COMPACT_STRING.read(value),
                (String) Type.COMPACT_STRING.read(value),
                Stream.of((Object[]) TOPICS.read(value)).map(String.class::cast).toList());
    }

    private static StoredState state(ByteBuffer value) {
        var stateEpoch = value.getInt();
        var leaderEpoch = value.getInt();
        var startOffset = value.getLong();
        var ranges = new ArrayList<RecordRange>();
        for (var left = value.getInt(); left > 0; left--) {
            ranges.add(RecordRange.stored(value.getLong(), value.getLong(), value.get(), value.getShort()));
        }
        return new StoredState(stateEpoch, leaderEpoch, new ShareState(startOffset, ranges));
    }

    private static Beginning beginning(ByteBuffer value) {
        var topicId = (Uuid) Type.UUID.read(value);
        var ends = new ArrayList<Beginning.End>();
        while (value.hasRemaining()) {
            ends.add(new Beginning.End(value.getInt(), value.getLong()));
        }
        return new Beginning(topicId, ends);
    }

    static Optional<LeaderLog> leaderLog(List<RawTaggedField> fields) {
        return tagged(fields, LEADER_LOG_TAG)
                .map(bytes -> new LeaderLog(bytes.getLong(), bytes.getLong(), bytes.getLong(), epochs(bytes)));
    }

    static Optional<Lock> lockOfSuspects(List<RawTaggedField> fields) {
        return tagged(fields, SUSPECTS_TAG).map(bytes -> new Lock(new String(bytes.array(), UTF_8), 0));
    }

    static List<Long> refused(List<RawTaggedField> fields) {
        return tagged(fields, SUSPECTS_TAG)
                .map(bytes -> Stream.generate(bytes::getLong).limit(bytes.remaining() / Long.BYTES).toList()).orElse(List.of());
    }

    private static Optional<ByteBuffer> tagged(List<RawTaggedField> fields, int tag) {
        return fields.stream().filter(field -> field.tag() == tag).map(field -> ByteBuffer.wrap(field.data())).findAny();
    }

    private static NavigableMap<Integer, Long> epochs(ByteBuffer rest) {
        var epochs = new TreeMap<Integer, Long>();
        while (rest.hasRemaining()) {
            epochs.put(rest.getInt(), rest.getLong());
        }
        return epochs;
    }
}

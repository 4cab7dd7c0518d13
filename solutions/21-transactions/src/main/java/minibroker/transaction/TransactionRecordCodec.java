package minibroker.transaction;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.types.CompactArrayOf;
import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.SchemaException;
import org.apache.kafka.common.protocol.types.Struct;
import org.apache.kafka.common.protocol.types.Type;

/**
 * The records of {@code __transaction_state} in Kafka's own format, so that Kafka's tools can read the log. Key and value begin
 * with their version in two bytes; the schemas below list the rest. Kafka: {@code TransactionLogKey.json} and
 * {@code TransactionLogValue.json}.
 */
final class TransactionRecordCodec {
    private static final short KEY_VERSION = 0;
    private static final short VALUE_VERSION = 1;
    private static final String TAGS = "_tagged_fields";
    private static final int PREVIOUS_ID = 0;
    private static final int NEXT_ID = 1;
    private static final int TRANSACTION_VERSION = 2;

    private static final Schema TOPIC = new Schema(
            new Field("name", Type.COMPACT_STRING),
            new Field("partitions", new CompactArrayOf(Type.INT32)),
            Field.TaggedFieldsSection.of());

    private static final Schema VALUE = new Schema(
            new Field("producerId", Type.INT64),
            new Field("epoch", Type.INT16),
            new Field("timeoutMs", Type.INT32),
            new Field("state", Type.INT8),
            new Field("topics", CompactArrayOf.nullable(TOPIC)),
            new Field("updatedMs", Type.INT64),
            new Field("startedMs", Type.INT64),
            Field.TaggedFieldsSection.of(
                    PREVIOUS_ID, new Field("previousProducerId", Type.INT64),
                    NEXT_ID, new Field("nextProducerId", Type.INT64),
                    TRANSACTION_VERSION, new Field("transactionVersion", Type.INT16)));

    private TransactionRecordCodec() {}

    static byte[] key(String transactionalId) {
        return write(KEY_VERSION, Type.STRING, transactionalId);
    }

    static byte[] value(StoredTransaction stored) {
        return write(VALUE_VERSION, VALUE, new Struct(VALUE)
                .set("producerId", stored.producerId())
                .set("epoch", (short) stored.transaction().epoch())
                .set("timeoutMs", stored.timeoutMs())
                .set("state", (byte) stored.state().ordinal())
                .set("topics", stored.state() == TransactionState.EMPTY ? null : topics(stored.transaction()))
                .set("updatedMs", stored.updatedMs())
                .set("startedMs", stored.startedMs())
                .set(TAGS, tags(stored)));
    }

    private static Object[] topics(Transaction transaction) {
        return byTopic(transaction.partitions()).entrySet().stream().map(topic -> new Struct(TOPIC)
                .set("name", topic.getKey()).set("partitions", topic.getValue().toArray()).set(TAGS, new TreeMap<>())).toArray();
    }

    /** Groups partitions as records, requests and responses list them. */
    static Map<String, List<Integer>> byTopic(Collection<TopicPartition> partitions) {
        var topics = new LinkedHashMap<String, List<Integer>>();
        partitions.forEach(each -> topics.computeIfAbsent(each.topic(), name -> new ArrayList<>()).add(each.partition()));
        return topics;
    }

    /** A tagged field is left out if it has its default value. */
    private static Map<Integer, Object> tags(StoredTransaction stored) {
        var tags = new TreeMap<Integer, Object>();
        tags.put(PREVIOUS_ID, stored.previousProducerId());
        tags.put(NEXT_ID, stored.nextProducerId());
        tags.put(TRANSACTION_VERSION, stored.version());
        tags.remove(PREVIOUS_ID, StoredTransaction.NO_ID);
        tags.remove(NEXT_ID, StoredTransaction.NO_ID);
        tags.remove(TRANSACTION_VERSION, (short) 0);
        return tags;
    }

    private static byte[] write(short version, Type type, Object content) {
        var bytes = ByteBuffer.allocate(Short.BYTES + type.sizeOf(content)).putShort(version);
        type.write(bytes, content);
        return bytes.array();
    }

    /** Returns the transactional id. Throws a runtime exception if the bytes are not such a key. */
    static String readKey(ByteBuffer key) {
        return (String) read(KEY_VERSION, Type.STRING, key.slice());
    }

    /** Returns the transaction. Throws a runtime exception if the bytes are not such a value. */
    static StoredTransaction readValue(ByteBuffer bytes) {
        var value = (Struct) read(VALUE_VERSION, VALUE, bytes.slice());
        var tags = new LinkedHashMap<Object, Object>((Map<?, ?>) value.get(TAGS));
        var transaction = new Transaction((short) value.get("epoch"), TransactionState.values()[(byte) value.get("state")],
                value.get("topics") instanceof Object[] topics ? partitions(topics) : Set.of());
        return new StoredTransaction((long) value.get("producerId"),
                (long) tags.getOrDefault(PREVIOUS_ID, StoredTransaction.NO_ID),
                (long) tags.getOrDefault(NEXT_ID, StoredTransaction.NO_ID),
                transaction, (int) value.get("timeoutMs"), (long) value.get("updatedMs"), (long) value.get("startedMs"),
                (short) tags.getOrDefault(TRANSACTION_VERSION, (short) 0));
    }

    private static Set<TopicPartition> partitions(Object[] topics) {
        var partitions = new LinkedHashSet<TopicPartition>();
        for (var each : topics) {
            var topic = (Struct) each;
            for (var partition : (Object[]) topic.get("partitions")) {
                partitions.add(new TopicPartition((String) topic.get("name"), (int) partition));
            }
        }
        return partitions;
    }

    private static Object read(short version, Type type, ByteBuffer bytes) {
        if (bytes.getShort() != version) {
            throw new SchemaException("expected version " + version + ", found " + bytes.getShort(0));
        }
        return type.read(bytes);
    }
}

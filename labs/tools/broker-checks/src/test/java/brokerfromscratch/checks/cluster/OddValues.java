package brokerfromscratch.checks.cluster;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import minibroker.log.LogSettings;
import minibroker.metadata.MetadataImage;
import minibroker.runtime.Setting;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.types.Type;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.AbstractResponse;

/**
 * Chooses the values of a request's fields. A usual one is plausible for the field's name, or repeats an id or an epoch from a
 * response, so that requests get past the first checks. An odd one is empty, very long, reserved or extreme.
 */
final class OddValues {
    static final String TOPIC = "readings";
    private static final String LONGEST_TEXT = "x".repeat(Short.MAX_VALUE);
    private static final List<String> ODD_TEXTS = List.of("", "", " ", "..", "*", "missing", "ä\n\0", "(", "y".repeat(249),
            LONGEST_TEXT, "__consumer_offsets", "__transaction_state", "__cluster_metadata");
    private static final List<Long> ODD_NUMBERS = List.of(-1L, -1L, -2L, -3L, 0L, 1L, 2L, 3L, 127L, (long) Short.MAX_VALUE,
            (long) Integer.MAX_VALUE, (long) Integer.MIN_VALUE, Long.MAX_VALUE - 1, Long.MAX_VALUE, Long.MIN_VALUE);
    private static final List<String> SETTINGS = Stream.concat(LogSettings.ALL.stream().map(Setting::name),
            Stream.of("log.retention.ms", "share.record.lock.duration.ms", "consumer.session.timeout.ms")).toList();

    /** The first pattern that matches {@code list.field} gives the field's usual values. */
    private record Usual(Pattern path, List<?> values) {
        Usual(String path, Object... values) {
            this(Pattern.compile(path), List.of(values));
        }
    }

    private static final List<Usual> TEXTS = List.of(
            new Usual("configs[.]name", SETTINGS.toArray()),
            new Usual("configs[.]value", "0", "1", "-1", "60000", "2147483647", "9223372036854775807", "compact", "true"),
            new Usual(".*[.]member_id", "", "second"),
            new Usual(".*[.]protocol_type", "consumer"),
            new Usual(".*[.](protocol_name|server_assignor)|protocols[.]name", "range"),
            new Usual(".*[.]principal.*", "User:ANONYMOUS", "User:other"),
            new Usual(".*[.]host.*", "*"),
            new Usual(".*[.]entity_type", "user", "client-id"),
            new Usual("ops[.]key", "producer_byte_rate", "consumer_byte_rate"),
            new Usual(".*", TOPIC, TOPIC, TOPIC, TOPIC, "alarms"));
    private static final List<Usual> NUMBERS = List.of(
            new Usual(".*[.]acks", -1, -1, 1, 0),
            new Usual(".*[.]session_timeout_ms", 6_000),
            new Usual(".*_ms", 50, 6_000),
            new Usual(".*[.](.*max_bytes|max_records|batch_size|response_partition_limit|iterations)", 4_096),
            new Usual(".*[.](replica_id|.*leader_epoch|last_fetched_epoch|session_epoch|timestamp|producer_.*|generation.*)", -1),
            new Usual(".*[.](resource_types?|resource_type_filter)", 2, 2, 2, 3, 4, 32),
            new Usual(".*[.](.*pattern_type.*|operation|permission_type)", 2, 3, 3, 4),
            new Usual(".*[.](num_partitions|count|replication_factor|replicas|broker_ids|mechanism|acknowledge_types)", 1, 2, 3),
            new Usual(".*[.]share_session_epoch", 0, 1, 1, 2),
            new Usual(".*", 0, 0, 1));
    private static final Pattern ASSIGNED =
            Pattern.compile("\\b(memberId|generationId|memberEpoch|producerId|producerEpoch)='?(\\w[\\w-]*)");
    private static final List<String> NAMES = List.of("group", "transactional", "instance", "member", "protocoltype");

    private final SplittableRandom random;
    private final Supplier<MetadataImage> image;
    private final Map<String, String> repeated = new TreeMap<>();        // by the subject of a field

    OddValues(SplittableRandom random, Supplier<MetadataImage> image) {
        this.random = random;
        this.image = image;
    }

    /** Begins with a new group and a new producer. Often one name is odd, and stays so from request to request. */
    void chooseNames() {
        repeated.clear();
        Stream.of("group", "transactional", "instance").forEach(subject -> repeated.put(subject, "name-" + random.nextInt(100)));
        repeated.put("member", any(List.of("", "first")));      // some protocols let the coordinator choose the id
        if (random.nextBoolean()) {
            repeated.put(any(NAMES), random.nextBoolean() ? LONGEST_TEXT : any(ODD_TEXTS));
        }
    }

    /** Remembers the ids and epochs that a response has assigned. */
    void learn(AbstractResponse response) {
        ASSIGNED.matcher(response.data().toString()).results().filter(field -> !field.group(2).equals("null"))
                .forEach(field -> repeated.put(subjectOf(field.group(1)), field.group(2)));
    }

    /** Returns the same text for the fields that mean the same, such as {@code group_id} and {@code groups_names}. */
    private static String subjectOf(String field) {
        return field.toLowerCase(Locale.ROOT).replace("_", "")
                .replaceAll("^group(?=instance)|(ids?|s|snames|idormemberepoch)$", "");
    }

    boolean isOftenNull(String field) {
        return field.matches(".*(instance_id|regex|rack_id|assignor|cursor)");
    }

    boolean isOftenEmpty(String field) {
        return field.matches("assignments|topic_partitions|acknowledgement_batches|forgotten_topics_data|.*_filters?");
    }

    /** Returns a value for a field that is neither a list nor a struct. {@code parent} is the name of the list around it. */
    Object of(String parent, String field, Type type, boolean isOdd) {
        return switch (type.toString().replaceAll("COMPACT_|NULLABLE_", "")) {
            case "STRING" -> isOdd ? any(ODD_TEXTS) : usual(TEXTS, parent, field);
            case "UUID" -> isOdd ? any(List.of(Uuid.ZERO_UUID, Uuid.METADATA_TOPIC_ID, new Uuid(7, 7))) : topicId();
            case "BOOLEAN" -> isOdd || random.nextInt(4) == 0;
            case "INT8" -> (byte) number(parent, field, Byte.MIN_VALUE, Byte.MAX_VALUE, isOdd);
            case "INT16" -> (short) number(parent, field, Short.MIN_VALUE, Short.MAX_VALUE, isOdd);
            case "INT32" -> (int) number(parent, field, Integer.MIN_VALUE, Integer.MAX_VALUE, isOdd);
            case "INT64" -> number(parent, field, Long.MIN_VALUE, Long.MAX_VALUE, isOdd);
            case "FLOAT64" -> isOdd ? any(List.of(0.0, -1.0, Double.MIN_VALUE, Double.MAX_VALUE, Double.NaN)) : 100.0;
            case "BYTES" -> isOdd ? ByteBuffer.allocate(any(List.of(0, 1, 32, 40_000)))
                    : ConsumerProtocol.serializeSubscription(new Subscription(List.of(TOPIC)));
            case "RECORDS" -> isOdd && random.nextBoolean() ? MemoryRecords.EMPTY : batch(isOdd);
            default -> throw new IllegalArgumentException("add a value for the type " + type + " of " + field);
        };
    }

    private String usual(List<Usual> table, String parent, String field) {
        var known = repeated.get(subjectOf(field));
        if (known != null && random.nextInt(8) > 0) {
            return known;
        }
        return any(table.stream().filter(row -> row.path().matcher(parent + "." + field).matches()).findFirst().orElseThrow()
                .values()).toString();
    }

    private long number(String parent, String field, long min, long max, boolean isOdd) {
        return Math.max(min, Math.min(max, isOdd ? any(ODD_NUMBERS) : Long.parseLong(usual(NUMBERS, parent, field))));
    }

    private Uuid topicId() {
        return image.get().topic(usual(TEXTS, "", "topic")).map(MetadataImage.Topic::id).orElse(Uuid.ZERO_UUID);
    }

    private MemoryRecords batch(boolean isOdd) {
        var producerId = Math.max(-1, Long.parseLong(usual(NUMBERS, "", "producer_id")));
        var epoch = (short) (producerId < 0 ? -1 : Math.max(0, Short.parseShort(usual(NUMBERS, "", "producer_epoch"))));
        var sequence = producerId < 0 ? -1 : (int) number("", "sequence", 0, Integer.MAX_VALUE, isOdd);
        var record = new SimpleRecord(number("", "timestamp", -1, Long.MAX_VALUE, isOdd), new byte[1], new byte[1]);
        return MemoryRecords.withRecords(RecordBatch.CURRENT_MAGIC_VALUE, 0, Compression.NONE, TimestampType.CREATE_TIME,
                producerId, epoch, sequence, -1, producerId >= 0 && random.nextBoolean(), record);
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}

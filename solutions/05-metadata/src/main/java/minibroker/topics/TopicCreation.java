package minibroker.topics;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataRecord;
import minibroker.metadata.MetadataRecord.ConfigRecord;
import minibroker.metadata.MetadataRecord.PartitionRecord;
import minibroker.metadata.MetadataRecord.ResourceKind;
import minibroker.metadata.MetadataRecord.TopicRecord;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidPartitionsException;
import org.apache.kafka.common.errors.InvalidReplicaAssignmentException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;

/**
 * Decides whether a topic can be created, and returns the records for that. The caller proposes them. If the topic cannot be
 * created, the methods throw an {@link ApiException} or a {@link ConfigException}. The order of the checks and the messages are
 * Kafka's ({@code ReplicationControlManager.createTopics}).
 *
 * <p>Loop thread only, because of the random ids.
 */
public final class TopicCreation {
    /** The same limit as in Kafka, {@code QuorumController.MAX_RECORDS_PER_USER_OP}. */
    static final int MAX_PARTITIONS_PER_REQUEST = 10_000;

    private static final Pattern DEVICE = Pattern.compile("(con|prn|aux|nul|com\\d|lpt\\d)\\..*", Pattern.CASE_INSENSITIVE);

    private final Configuration configuration;
    private final RandomGenerator random;
    private final ReplicaPlacer placer;
    private final boolean ignoresCase;
    private final PartitionLimit limit;

    /** @param ignoresCase true if the disk takes {@code Readings-0} and {@code readings-0} for the same folder */
    public TopicCreation(Configuration configuration, RandomGenerator random, ReplicaPlacer placer, boolean ignoresCase,
            PartitionLimit limit) {
        this.configuration = configuration;
        this.random = random;
        this.placer = placer;
        this.ignoresCase = ignoresCase;
        this.limit = limit;
    }

    PartitionLimit limit() {
        return limit;
    }

    /** Returns false if the brokers have no room for a topic with the default size, wherever it is placed. */
    boolean hasRoomForDefaultTopic(MetadataImage image) {
        var broker = configuration.broker(image);
        long partitions = broker.get(TopicDefaults.NUM_PARTITIONS);
        var replicationFactor = Math.min(broker.get(TopicDefaults.DEFAULT_REPLICATION_FACTOR), image.brokers().size());
        return image.brokers().keySet().stream().mapToLong(id -> limit.room(image, id, partitions)).sum()
                >= partitions * replicationFactor;
    }

    /** Returns the replicas of new partitions. Throws an {@link ApiException} if there are too few brokers. */
    List<List<Integer>> place(MetadataImage image, int partitions, int replicationFactor) {
        var brokers = List.copyOf(image.brokers().keySet());
        if (replicationFactor > brokers.size()) {
            throw new InvalidReplicationFactorException(
                    ("Unable to replicate the partition %d time(s): The target replication factor of %d cannot be reached "
                            + "because only %d broker(s) are registered.")
                            .formatted(replicationFactor, replicationFactor, brokers.size()));
        }
        if (partitions > MAX_PARTITIONS_PER_REQUEST) {
            throw new PolicyViolationException("Excessively large number of partitions per request.");
        }
        var available = brokers.stream().filter(image::isAvailable).toList();
        var withRoom = available.stream().filter(id -> limit.room(image, id, 1) > 0).toList();
        var candidates = Stream.of(withRoom, available).filter(some -> some.size() >= replicationFactor).findFirst();
        return placer.place(candidates.orElse(brokers), partitions, replicationFactor);
    }

    /** Returns the only entry about a topic in a request, which must not have two. */
    static <T> T onlyOne(List<T> entries) {
        if (entries.size() > 1) {
            throw new InvalidRequestException("Duplicate topic name.");
        }
        return entries.get(0);
    }

    /** Returns the records that create the topic. The partitions are last, because their logs need the settings. */
    List<MetadataRecord> decide(MetadataImage image, CreatableTopic wanted) {
        return limit.checked(image, decideWithoutLimit(image, wanted));
    }

    /** The same for a coordinator's topic, without which no group or transaction would work. */
    List<MetadataRecord> decideWithoutLimit(MetadataImage image, CreatableTopic wanted) {
        checkName(image, wanted.name());
        var config = configOf(wanted);
        configuration.checkTopic(image, config);
        var replicas = wanted.assignments().isEmpty() ? placed(image, wanted) : assigned(image, wanted);
        var id = newTopicId(image);
        var records = new ArrayList<MetadataRecord>();
        records.add(new TopicRecord(wanted.name(), id));
        config.forEach((key, value) -> records.add(new ConfigRecord(ResourceKind.TOPIC, wanted.name(), key, value)));
        records.addAll(partitions(image, id, 0, replicas));
        return records;
    }

    private void checkName(MetadataImage image, String name) {
        Topic.validate(name);
        if (name.equals(Topic.CLUSTER_METADATA_TOPIC_NAME)) {
            throw new InvalidRequestException("Creation of internal topic " + name + " is prohibited.");
        }
        if (image.topic(name).isPresent()) {
            throw new TopicExistsException("Topic '" + name + "' already exists.");
        }
        // In names of metrics dots become underscores, so Kafka does not allow two topics that differ only in that.
        if (Topic.hasCollisionChars(name)) {
            for (var existing : spellings(image, name, each -> each == '.' || each == '_' ? "._" : Character.toString(each))) {
                throw new InvalidTopicException("Topic '" + name + "' collides with existing topic: " + existing);
            }
        }
        whyNoFolder(image, name).ifPresent(why -> {
            throw new InvalidTopicException(why);
        });
    }

    /**
     * Returns the reason if the disk cannot hold a folder with the name of this topic, or empty if it can. This happens only on
     * disks that ignore case, as on macOS and Windows; Windows also reserves some names for devices. Kafka has no such check.
     */
    Optional<String> whyNoFolder(MetadataImage image, String name) {
        if (!ignoresCase) {
            return Optional.empty();
        }
        if (DEVICE.matcher(name).matches()) {
            return Optional.of("Topic '" + name
                    + "' cannot have a folder: Windows reserves names that begin like this for devices.");
        }
        return Stream.concat(spellings(image, name, TopicCreation::cases).stream(), Stream.of(Topic.CLUSTER_METADATA_TOPIC_NAME))
                .filter(existing -> existing.equalsIgnoreCase(name) && !existing.equals(name)).findFirst()
                .map(existing -> "Topic '" + name + "' differs from existing topic '" + existing
                        + "' only in upper and lower case, which the disk of this broker does not distinguish.");
    }

    private static String cases(char character) {
        var text = Character.toString(character);
        return Character.isLetter(character) ? text.toUpperCase(Locale.ROOT) + text.toLowerCase(Locale.ROOT) : text;
    }

    /**
     * Returns the topics whose names differ from this one at most in variants of its characters. It extends only the prefixes
     * with which some topic begins, so it does not look at all topics.
     *
     * @param variants returns the characters that count as equal to one, including itself
     */
    private static List<String> spellings(MetadataImage image, String name, Function<Character, String> variants) {
        var prefixes = List.of("");
        for (var character : name.toCharArray()) {
            var longer = new ArrayList<String>();
            for (var variant : variants.apply(character).toCharArray()) {
                prefixes.forEach(prefix -> longer.add(prefix + variant));
            }
            longer.removeIf(prefix -> !Objects.toString(image.topics().ceilingKey(prefix), "").startsWith(prefix));
            prefixes = longer;
        }
        return prefixes.stream().filter(image.topics()::containsKey).toList();
    }

    private static Map<String, String> configOf(CreatableTopic wanted) {
        var config = new TreeMap<String, String>();
        var nulls = new ArrayList<String>();
        for (var entry : wanted.configs()) {
            if (entry.value() == null) {
                nulls.add(entry.name());
            } else {
                config.put(entry.name(), entry.value());
            }
        }
        if (!nulls.isEmpty()) {
            throw new InvalidConfigurationException("Null value not supported for topic configs: " + String.join(",", nulls));
        }
        return config;
    }

    private static List<List<Integer>> assigned(MetadataImage image, CreatableTopic wanted) {
        if (wanted.replicationFactor() != -1) {
            throw new InvalidRequestException(
                    "A manual partition assignment was specified, but replication factor was not set to -1.");
        }
        if (wanted.numPartitions() != -1) {
            throw new InvalidRequestException(
                    "A manual partition assignment was specified, but numPartitions was not set to -1.");
        }
        return ManualAssignment.ofNewTopic(image, List.copyOf(wanted.assignments()));
    }

    private List<List<Integer>> placed(MetadataImage image, CreatableTopic wanted) {
        if (wanted.replicationFactor() < -1 || wanted.replicationFactor() == 0) {
            throw new InvalidReplicationFactorException(
                    "Replication factor must be larger than 0, or -1 to use the default value.");
        }
        if (wanted.numPartitions() < -1 || wanted.numPartitions() == 0) {
            throw new InvalidPartitionsException("Number of partitions was set to an invalid non-positive value.");
        }
        var broker = configuration.broker(image);
        var partitions = wanted.numPartitions() == -1 ? broker.get(TopicDefaults.NUM_PARTITIONS) : wanted.numPartitions();
        var replicationFactor = wanted.replicationFactor() == -1
                ? broker.get(TopicDefaults.DEFAULT_REPLICATION_FACTOR)
                : Integer.valueOf(wanted.replicationFactor());
        return place(image, partitions, replicationFactor);
    }

    /**
     * Returns records of new partitions, numbered from {@code first}. The replicas on available brokers are in sync, because all
     * logs are empty, and the first of them leads.
     */
    static List<PartitionRecord> partitions(MetadataImage image, Uuid topicId, int first, List<List<Integer>> replicas) {
        var records = new ArrayList<PartitionRecord>();
        for (var each : replicas) {
            var isr = each.stream().filter(image::isAvailable).toList();
            if (isr.isEmpty()) {
                throw new InvalidReplicaAssignmentException(
                        "Partition " + (first + records.size()) + " would have no replica on an available broker.");
            }
            records.add(new PartitionRecord(topicId, first + records.size(), each, isr, isr.get(0), 0, 0));
        }
        return records;
    }

    /** Returns a random (version 4) UUID that no topic has. As in Kafka, it does not begin like an option of a command line. */
    private Uuid newTopicId(MetadataImage image) {
        Uuid id;
        do {
            id = new Uuid(random.nextLong() & ~0xf000L | 0x4000L, random.nextLong() & ~(3L << 62) | 1L << 63);
        } while (Uuid.RESERVED.contains(id) || id.toString().startsWith("-") || image.topic(id).isPresent());
        return id;
    }
}

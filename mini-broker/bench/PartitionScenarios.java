import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** Scenarios with thousands of partitions, topics, ACLs or segments. */
final class PartitionScenarios {
    static final List<Scenario> ALL = List.of(
            new Scenario("wide", PartitionScenarios::wide),
            new Scenario("wide-three", 3, "", PartitionScenarios::wideOnThree),
            new Scenario("topics", 1, """
                    authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
                    allow.everyone.if.no.acl.found=true""", PartitionScenarios::topics),
            new Scenario("segments", 1, """
                    log.retention.check.interval.ms=1000
                    log.cleaner.backoff.ms=1000""", PartitionScenarios::segments));
    private static final int ROUNDS = 4;
    private static final int SEGMENTS = 3000;

    private PartitionScenarios() {
    }

    // ---- 3,000 partitions ----

    private static void wide(ScenarioRun run) throws Exception {
        var all = create(run, "create a topic of 3,000 partitions, and write to each", 1, 3000);
        var producer = run.producer(Map.of("linger.ms", 100, "transactional.id", "wide"));
        producer.initTransactions();
        try (var readers = new Readers(run, 1, all)) {
            run.measure("four transactions over all of them, and one consumer", () -> Rounds.repeat(ROUNDS, 0, () -> {
                producer.beginTransaction();
                ScenarioRun.writeToEach(producer, all);
                producer.commitTransaction();
                readers.await(all.size());
            }));
        }
        run.measure("look up a time in each, and delete their records", () -> {
            run.admin().listOffsets(each(all, partition -> OffsetSpec.forTimestamp(1))).all().get();
            run.admin().deleteRecords(each(all, partition -> RecordsToDelete.beforeOffset(1))).all().get();
        });
        run.measure("start a new segment in each", () -> {
            configure(run, namesOf(all), "segment.ms", "1000");
            ScenarioRun.writeToEach(run.producer(Map.of("linger.ms", 100)), all);
        });
        run.measure("delete the topic", () -> delete(run, namesOf(all)));
    }

    private static void wideOnThree(ScenarioRun run) throws Exception {
        var all = create(run, "three nodes: create 3,000 partitions, and write to each", 30, 100);
        var producer = run.producer(Map.of("linger.ms", 100));
        var epochs = sumOfLeaderEpochs(run, all);
        try (var readers = new Readers(run, 5, all)) {
            run.measure("three nodes: four writes to each, and five consumers", () -> Rounds.repeat(ROUNDS, 0, () -> {
                ScenarioRun.writeToEach(producer, all);
                readers.await(all.size());
            }));
        }
        System.out.printf("%s: %d leader changes%n%n", run.cluster().name(), sumOfLeaderEpochs(run, all) - epochs);
        run.measure("three nodes: reorder all replicas, and elect 2,000 leaders", () -> {
            var order = Optional.of(new NewPartitionReassignment(List.of(0, 1, 2)));
            run.admin().alterPartitionReassignments(each(all, partition -> order)).all().get();
            run.admin().electLeaders(ElectionType.PREFERRED, Set.copyOf(all)).partitions().get();
            ScenarioRun.writeToEach(producer, all);
        });
    }

    private static long sumOfLeaderEpochs(ScenarioRun run, List<TopicPartition> all) throws Exception {
        return run.admin().listOffsets(each(all, partition -> OffsetSpec.latest())).all().get().values().stream()
                .mapToLong(end -> end.leaderEpoch().orElseThrow()).sum();
    }

    // ---- 1,000 topics ----

    private static void topics(ScenarioRun run) throws Exception {
        var all = create(run, "create 1,000 topics of three partitions, and write to each", 1000, 3);
        var names = namesOf(all);
        var admin = run.admin();
        run.measure("change a setting of each, and describe their settings", () -> {
            configure(run, names, "retention.ms", "86400000");
            admin.describeConfigs(resourcesOf(names)).all().get();
        });
        var acls = IntStream.range(0, 1000).mapToObj(i -> allowAll(i == 0 ? "ANONYMOUS" : "user-" + i)).toList();
        run.measure("create 1,000 ACLs for their prefix, and 1,000 quotas", () -> {
            admin.createAcls(acls).all().get();
            admin.alterClientQuotas(names.stream().map(PartitionScenarios::quota).toList()).all().get();
        });
        run.measure("describe, write and read the topics with these", () -> {
            admin.describeTopics(names).allTopicNames().get();
            try (var readers = new Readers(run, 1, all)) {
                ScenarioRun.writeToEach(run.producer(Map.of("linger.ms", 100)), all);
                readers.await(all.size());
            }
        });
        run.measure("delete the ACLs", () -> admin.deleteAcls(acls.stream().map(AclBinding::toFilter).toList()).all().get());
        run.measure("start JMX, and rest for eight seconds", () -> {
            run.cluster().startJmx();
            Thread.sleep(7000);
        });
        run.measure("delete the topics", () -> delete(run, names));
    }

    private static AclBinding allowAll(String user) {
        return new AclBinding(new ResourcePattern(ResourceType.TOPIC, "ship.", PatternType.PREFIXED),
                new AccessControlEntry("User:" + user, "*", AclOperation.ALL, AclPermissionType.ALLOW));
    }

    private static ClientQuotaAlteration quota(String clientId) {
        return new ClientQuotaAlteration(new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, clientId)),
                List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 1e6)));
    }

    // ---- 3,000 segments ----

    private static void segments(ScenarioRun run) throws Exception {
        var expiring = new TopicPartition("expiring", 0);
        run.measure("write 3,000 segments of one record", () -> writeSegments(run, expiring));
        run.measure("read them with a large `fetch.min.bytes`", () -> {
            var consumer = run.consumer(Map.of("fetch.min.bytes", 500_000, "auto.offset.reset", "earliest"));
            consumer.assign(List.of(expiring));
            while (consumer.position(expiring) < SEGMENTS) {
                consumer.poll(Duration.ofMillis(100));
            }
        });
        run.measure("remove them by retention", () -> shrink(run, expiring, "retention.bytes", "1"));
        var compacted = new TopicPartition("compacted", 0);
        writeSegments(run, compacted);
        run.measure("compact 3,000 such segments", () -> shrink(run, compacted, "cleanup.policy", "compact"));
    }

    /** The timestamps are further apart than {@code segment.ms}, so each record begins a segment. */
    private static void writeSegments(ScenarioRun run, TopicPartition partition) throws Exception {
        var topic = new NewTopic(partition.topic(), 1, (short) 1).configs(Map.of("segment.ms", "1000"));
        run.admin().createTopics(List.of(topic)).all().get();
        var producer = run.producer(Map.of("linger.ms", 0));
        var firstMs = System.currentTimeMillis() - Duration.ofDays(1).toMillis();
        for (int i = 0; i < SEGMENTS; i++) {
            producer.send(new ProducerRecord<>(partition.topic(), 0, firstMs + 2000L * i, "key", "value")).get();
        }
        ScenarioRun.await("the segments", () -> run.cluster().countFiles(partition.toString(), ".log") >= SEGMENTS);
    }

    private static void shrink(ScenarioRun run, TopicPartition partition, String setting, String value) throws Exception {
        configure(run, List.of(partition.topic()), setting, value);
        ScenarioRun.await("fewer segments", () -> run.cluster().countFiles(partition.toString(), ".log") < 100);
    }

    // ---- shared steps ----

    private static List<TopicPartition> create(ScenarioRun run, String row, int topics, int partitionsEach) throws Exception {
        var all = new ArrayList<TopicPartition>();
        run.measure(row, () -> {
            all.addAll(run.createTopics("ship.readings", topics, partitionsEach));
            ScenarioRun.await("the logs", () -> run.cluster().countFiles("", "ship.") == all.size() * run.cluster().nodes());
            ScenarioRun.writeToEach(run.producer(Map.of("linger.ms", 100)), all);
        });
        return all;
    }

    private static void delete(ScenarioRun run, List<String> topics) throws Exception {
        run.admin().deleteTopics(topics).all().get();
        ScenarioRun.await("the deletion", () -> run.cluster().countFiles("", "ship.") == 0);
    }

    private static void configure(ScenarioRun run, List<String> topics, String setting, String value) throws Exception {
        var change = new AlterConfigOp(new ConfigEntry(setting, value), AlterConfigOp.OpType.SET);
        run.admin().incrementalAlterConfigs(each(resourcesOf(topics), topic -> List.of(change))).all().get();
    }

    private static List<String> namesOf(List<TopicPartition> partitions) {
        return partitions.stream().map(TopicPartition::topic).distinct().toList();
    }

    private static List<ConfigResource> resourcesOf(List<String> topics) {
        return topics.stream().map(topic -> new ConfigResource(ConfigResource.Type.TOPIC, topic)).toList();
    }

    private static <K, V> Map<K, V> each(List<K> keys, Function<K, V> value) {
        return keys.stream().collect(Collectors.toMap(key -> key, value));
    }
}

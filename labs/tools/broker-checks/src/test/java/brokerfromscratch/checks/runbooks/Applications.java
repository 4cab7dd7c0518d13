package brokerfromscratch.checks.runbooks;

import static brokerfromscratch.checks.runbooks.KafkaCluster.until;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** The cluster's users. The group {@code monitor} commits its offsets itself, and {@code billing} in a transaction. */
final class Applications implements AutoCloseable {
    /** What the users have: committed records and offsets, settings with their sources, and what each login may do. */
    record State(Map<String, List<String>> records, Map<String, Long> offsets, Map<String, String> settings,
            Map<String, String> permissions) {}

    private record Login(String user, String password) {}

    private static final Login OLD_SHIP = new Login("ship", "old");
    private static final Login NEW_SHIP = new Login("ship-2", "new");
    private static final Login OLD_MONITOR = new Login("monitor", "old");
    private static final Login NEW_MONITOR = new Login("monitor", "new");
    private static final ConfigResource DEFAULTS = new ConfigResource(ConfigResource.Type.BROKER, "");

    /** Every group reads every partition. */
    final List<TopicPartition> partitions = new ArrayList<>();
    final Set<String> groups = new TreeSet<>(List.of("monitor", "billing"));
    String transactionalId = "billing-1";
    private final KafkaCluster cluster;
    private final Admin admin;
    private Login ship = OLD_SHIP;
    private Login monitor = OLD_MONITOR;
    private KafkaProducer<String, String> open;
    private int sent;

    Applications(KafkaCluster cluster) throws Exception {
        this.cluster = cluster;
        admin = cluster.admin;
        setDefault("min.insync.replicas", "2");
        setDefault("log.retention.ms", "" + Duration.ofDays(90).toMillis());
        allow(ship, AclOperation.READ, AclOperation.WRITE);
        allow(monitor, AclOperation.READ);
        createTopic("readings", Map.of("retention.ms", "31536000000"), Map.of(0, List.of(1, 3, 2), 1, List.of(1, 2, 3)));
        createTopic("alarms", Map.of(), Map.of(0, List.of(3, 1, 2)));
    }

    void setDefault(String name, String value) throws Exception {
        var change = new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(DEFAULTS, List.of(change))).all().get();
    }

    void createTopic(String name, Map<String, String> settings, Map<Integer, List<Integer>> replicas) throws Exception {
        admin.createTopics(List.of(new NewTopic(name, replicas).configs(settings))).all().get();
        replicas.keySet().forEach(partition -> partitions.add(new TopicPartition(name, partition)));
        cluster.awaitInSync();
    }

    /** Replaces the ship's user, and changes the monitor's password. */
    void replaceLogins() throws Exception {
        allow(NEW_SHIP, AclOperation.READ, AclOperation.WRITE);
        allow(NEW_MONITOR, AclOperation.READ);
        var deletion = new UserScramCredentialDeletion(OLD_SHIP.user, ScramMechanism.SCRAM_SHA_256);
        admin.alterUserScramCredentials(List.of(deletion)).all().get();
        admin.deleteAcls(acls(OLD_SHIP, AclOperation.READ, AclOperation.WRITE).stream().map(AclBinding::toFilter).toList())
            .all().get();
        ship = NEW_SHIP;
        monitor = NEW_MONITOR;
        until("the new logins work", () -> !mayDo(NEW_SHIP).equals("refused") && !mayDo(NEW_MONITOR).equals("refused"));
    }

    /** Writes records of this age to every partition, lets both groups commit them, and aborts another transaction. */
    void work(Duration age) throws Exception {
        try (var producer = producer(Map.of())) {
            for (int i = 0; i < 5; i++) {
                sendToEach(producer, partitions, age);
            }
        }
        commit("monitor");
        beginTransaction();
        endTransaction(true);
        beginTransaction();
        endTransaction(false);
    }

    void commit(String group) {
        groups.add(group);
        try (var consumer = consumer(group)) {
            consumer.commitSync(ends(consumer));
        }
    }

    /** Opens a transaction with an alarm and with offsets for {@code billing}, and returns the alarm. */
    String beginTransaction() throws Exception {
        open = producer(Map.of("transactional.id", transactionalId, "transaction.timeout.ms", 900_000));
        open.initTransactions();
        open.beginTransaction();
        try (var consumer = consumer("billing")) {
            open.sendOffsetsToTransaction(ends(consumer), consumer.groupMetadata());
        }
        return sendToEach(open, List.of(new TopicPartition("alarms", 0)), Duration.ZERO).get(0);
    }

    void endTransaction(boolean commit) {
        Runnable end = commit ? open::commitTransaction : open::abortTransaction;
        end.run();
        close();
        until("the transaction's markers are written", () -> Set.of(TransactionState.COMPLETE_COMMIT,
            TransactionState.COMPLETE_ABORT).contains(
                admin.describeTransactions(List.of(transactionalId)).description(transactionalId).get().state()));
    }

    /** Commits a new record in every partition. Each group must get them all when it resumes, with {@code read_committed}. */
    void assertNewRecordsArrive() throws Exception {
        open = producer(Map.of("transactional.id", transactionalId));
        open.initTransactions();
        open.beginTransaction();
        var news = sendToEach(open, partitions, Duration.ZERO);
        endTransaction(true);
        for (var group : groups) {
            var received = new ArrayList<String>();
            try (var consumer = consumer(group)) {
                consumer.assign(partitions);
                await().pollInSameThread().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
                    consumer.poll(Duration.ofSeconds(1)).forEach(record -> received.add(record.value()));
                    assertThat(received).as("new records for the group " + group).containsAll(news);
                });
            }
        }
    }

    /** Reads the state until it stays the same, because each broker learns of a change at its own pace. */
    State state() {
        var states = new ArrayList<State>();
        until("the state stays the same", () -> {
            states.add(0, new State(records(), offsets(), settings(), permissions()));
            return states.size() > 1 && states.get(0).equals(states.get(1));
        });
        return states.get(0);
    }

    /** Stops the transactional producer without ending its transaction, as a crash does. */
    @Override
    public void close() {
        if (open != null) {
            open.close(Duration.ZERO);
        }
    }

    private Map<String, List<String>> records() {
        var records = new TreeMap<String, List<String>>();
        try (var consumer = consumer("reader")) {
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            partitions.forEach(partition -> records.put(partition.toString(), new ArrayList<>()));
            var ends = consumer.endOffsets(partitions);
            until("all committed records are read", () -> {
                consumer.poll(Duration.ofSeconds(1)).forEach(record ->
                    records.get(record.topic() + "-" + record.partition()).add(record.offset() + ": " + record.value()));
                return partitions.stream().allMatch(partition -> consumer.position(partition) >= ends.get(partition));
            });
        }
        return records;
    }

    private Map<String, Long> offsets() throws Exception {
        var offsets = new TreeMap<String, Long>();
        for (var group : groups) {
            admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get()
                .forEach((partition, committed) -> offsets.put(group + " " + partition, committed.offset()));
        }
        return offsets;
    }

    private Map<String, String> settings() throws Exception {
        var settings = new TreeMap<String, String>();
        var topics = partitions.stream().map(TopicPartition::topic).distinct().toList();
        var resources = topics.stream().map(topic -> new ConfigResource(ConfigResource.Type.TOPIC, topic));
        admin.describeConfigs(Stream.concat(resources, Stream.of(DEFAULTS)).toList()).all().get()
            .forEach((resource, config) -> config.entries().stream().filter(entry -> !entry.isDefault())
                .forEach(entry -> settings.put(resource.name() + " " + entry.name(), entry.value() + " " + entry.source())));
        admin.describeTopics(topics).allTopicNames().get().forEach((name, topic) -> settings.put(name + " replicas",
            topic.partitions().stream().map(p -> p.replicas().stream().map(node -> node.id()).toList()).toList().toString()));
        return settings;
    }

    private Map<String, String> permissions() throws Exception {
        var permissions = new TreeMap<String, String>();
        admin.describeAcls(AclBindingFilter.ANY).values().get().forEach(acl -> permissions.put(acl.toString(), "exists"));
        for (var login : List.of(OLD_SHIP, NEW_SHIP, OLD_MONITOR, NEW_MONITOR)) {
            permissions.put(login.toString(), mayDo(login));
        }
        return permissions;
    }

    private String mayDo(Login login) throws Exception {
        try (var client = Admin.create(as(login, Map.of()))) {
            var topics = client.describeTopics(List.of("alarms"), new DescribeTopicsOptions().includeAuthorizedOperations(true));
            return new TreeSet<>(topics.allTopicNames().get().get("alarms").authorizedOperations()).toString();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof SaslAuthenticationException) {
                return "refused";
            }
            throw e;
        }
    }

    private void allow(Login login, AclOperation... operations) throws Exception {
        var scram = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096);
        admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(login.user, scram, login.password))).all().get();
        admin.createAcls(acls(login, operations)).all().get();
    }

    private static List<AclBinding> acls(Login login, AclOperation... operations) {
        return Stream.of(ResourceType.TOPIC, ResourceType.GROUP, ResourceType.TRANSACTIONAL_ID).flatMap(type ->
            Stream.of(operations).map(operation -> new AclBinding(new ResourcePattern(type, "*", PatternType.LITERAL),
                new AccessControlEntry("User:" + login.user, "*", operation, AclPermissionType.ALLOW)))).toList();
    }

    private List<String> sendToEach(KafkaProducer<String, String> producer, List<TopicPartition> targets, Duration age)
            throws Exception {
        var values = new ArrayList<String>();
        for (var target : targets) {
            var value = "record " + ++sent;
            var timestamp = Instant.now().minus(age).toEpochMilli();
            producer.send(new ProducerRecord<>(target.topic(), target.partition(), timestamp, null, value)).get();
            values.add(value);
        }
        return values;
    }

    private Map<TopicPartition, OffsetAndMetadata> ends(KafkaConsumer<String, String> consumer) {
        return consumer.endOffsets(partitions).entrySet().stream()
            .collect(toMap(Map.Entry::getKey, end -> new OffsetAndMetadata(end.getValue())));
    }

    private KafkaProducer<String, String> producer(Map<String, Object> settings) {
        return new KafkaProducer<>(as(ship, settings), new StringSerializer(), new StringSerializer());
    }

    private KafkaConsumer<String, String> consumer(String group) {
        var settings = as(monitor, Map.of("group.id", group, "isolation.level", "read_committed", "enable.auto.commit", false));
        return new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    }

    private Map<String, Object> as(Login login, Map<String, Object> more) {
        var settings = new HashMap<>(more);
        settings.putAll(Map.of("bootstrap.servers", cluster.addresses(), "security.protocol", "SASL_PLAINTEXT",
            "sasl.mechanism", "SCRAM-SHA-256", "sasl.jaas.config", "org.apache.kafka.common.security.scram.ScramLoginModule "
                + "required username=\"" + login.user + "\" password=\"" + login.password + "\";"));
        return settings;
    }
}

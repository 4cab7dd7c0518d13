package brokerfromscratch.lab.explore;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The command-line tools of Apache Kafka that are useful here, and their main classes. */
enum KafkaTool {
    TOPICS("org.apache.kafka.tools.TopicCommand", Bootstrap.LAST, "creates, lists, describes and deletes topics"),
    CONSOLE_PRODUCER("org.apache.kafka.tools.ConsoleProducer", Bootstrap.LAST, "sends each line you type as a record"),
    CONSOLE_CONSUMER("org.apache.kafka.tools.consumer.ConsoleConsumer", Bootstrap.LAST, "prints records as they arrive"),
    CONSUMER_GROUPS("org.apache.kafka.tools.consumer.group.ConsumerGroupCommand", Bootstrap.LAST, "groups, offsets and lag"),
    CONSOLE_SHARE_CONSUMER("org.apache.kafka.tools.consumer.ConsoleShareConsumer", Bootstrap.LAST, "a member of a share group"),
    SHARE_GROUPS("org.apache.kafka.tools.consumer.group.ShareGroupCommand", Bootstrap.LAST, "share groups, start offsets, lag"),
    GROUPS("org.apache.kafka.tools.GroupsCommand", Bootstrap.LAST, "groups of all kinds"),
    CONFIGS("org.apache.kafka.tools.ConfigCommand", Bootstrap.LAST, "settings of topics and brokers"),
    GET_OFFSETS("org.apache.kafka.tools.GetOffsetShell", Bootstrap.LAST, "first and last offsets, offsets by time"),
    DELETE_RECORDS("org.apache.kafka.tools.DeleteRecordsCommand", Bootstrap.LAST, "moves the log start offset"),
    LOG_DIRS("org.apache.kafka.tools.LogDirsCommand", Bootstrap.LAST, "sizes on the brokers' disks"),
    DUMP_LOG("org.apache.kafka.tools.DumpLogSegments", Bootstrap.NONE, "prints a segment's batches and indexes, from its files"),
    BROKER_API_VERSIONS("org.apache.kafka.tools.BrokerApiVersionsCommand", Bootstrap.LAST, "the requests that a broker supports"),
    PRODUCER_PERF_TEST("org.apache.kafka.tools.ProducerPerformance", Bootstrap.LAST, "measures how fast records can be written"),
    VERIFIABLE_PRODUCER("org.apache.kafka.tools.VerifiableProducer", Bootstrap.LAST, "prints each acknowledgement"),
    CONSUMER_PERF_TEST("org.apache.kafka.tools.ConsumerPerformance", Bootstrap.LAST, "measures how fast records can be read"),
    E2E_LATENCY("org.apache.kafka.tools.EndToEndLatency", Bootstrap.LAST, "measures the time from a producer to a consumer"),
    STREAMS_APPLICATION_RESET("org.apache.kafka.tools.StreamsResetter", Bootstrap.LAST, "resets a Kafka Streams application"),
    CLUSTER("org.apache.kafka.tools.ClusterTool", Bootstrap.LAST, "the cluster's id"),
    FEATURES("org.apache.kafka.tools.FeatureCommand", Bootstrap.FIRST, "feature levels of the cluster"),
    METADATA_QUORUM("org.apache.kafka.tools.MetadataQuorumCommand", Bootstrap.FIRST, "the controllers' quorum"),
    LEADER_ELECTION("org.apache.kafka.tools.LeaderElectionCommand", Bootstrap.LAST, "moves leaders to other replicas"),
    REASSIGN_PARTITIONS("org.apache.kafka.tools.reassign.ReassignPartitionsCommand", Bootstrap.LAST, "moves replicas"),
    TRANSACTIONS("org.apache.kafka.tools.TransactionsCommand", Bootstrap.FIRST, "transactions, including hanging ones"),
    ACLS("org.apache.kafka.tools.AclCommand", Bootstrap.LAST, "who may do what");

    /** The position of the option for the broker's address: before the subcommand, after it, or nowhere. */
    enum Bootstrap { FIRST, LAST, NONE }

    final String main;
    final Bootstrap bootstrap;
    final String about;

    KafkaTool(String main, Bootstrap bootstrap, String about) {
        this.main = main;
        this.bootstrap = bootstrap;
        this.about = about;
    }

    /** {@code topics}, {@code kafka-topics} or {@code kafka-topics.sh}. */
    static Optional<KafkaTool> named(String typed) {
        var word = typed.toLowerCase(Locale.ROOT).replaceFirst("\\.(sh|bat)$", "");
        return Arrays.stream(values()).filter(tool -> tool.title().equals(word) || tool.title().equals("kafka-" + word))
            .findFirst();
    }

    /** {@code kafka-console-producer}. */
    String title() {
        return "kafka-" + name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the arguments, with the broker's address if it is missing. */
    List<String> arguments(List<String> typed, String bootstrapServer) {
        var named = typed.isEmpty() || typed.stream().anyMatch(word -> word.startsWith("--bootstrap-")
            || List.of("--help", "-h", "--version").contains(word));
        if (named || bootstrap == Bootstrap.NONE) {
            return typed;
        }
        var all = new ArrayList<>(typed);
        all.addAll(bootstrap == Bootstrap.FIRST ? 0 : all.size(), List.of("--bootstrap-server", bootstrapServer));
        return all;
    }
}

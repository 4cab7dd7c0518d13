package brokerfromscratch.testkit.shell;

import static org.apache.kafka.common.protocol.ApiKeys.ALTER_PARTITION_REASSIGNMENTS;
import static org.apache.kafka.common.protocol.ApiKeys.CONSUMER_GROUP_DESCRIBE;
import static org.apache.kafka.common.protocol.ApiKeys.CONSUMER_GROUP_HEARTBEAT;
import static org.apache.kafka.common.protocol.ApiKeys.CREATE_PARTITIONS;
import static org.apache.kafka.common.protocol.ApiKeys.CREATE_TOPICS;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_CONFIGS;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_GROUPS;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_QUORUM;
import static org.apache.kafka.common.protocol.ApiKeys.END_TXN;
import static org.apache.kafka.common.protocol.ApiKeys.FETCH;
import static org.apache.kafka.common.protocol.ApiKeys.FIND_COORDINATOR;
import static org.apache.kafka.common.protocol.ApiKeys.INCREMENTAL_ALTER_CONFIGS;
import static org.apache.kafka.common.protocol.ApiKeys.INIT_PRODUCER_ID;
import static org.apache.kafka.common.protocol.ApiKeys.JOIN_GROUP;
import static org.apache.kafka.common.protocol.ApiKeys.LIST_OFFSETS;
import static org.apache.kafka.common.protocol.ApiKeys.LIST_TRANSACTIONS;
import static org.apache.kafka.common.protocol.ApiKeys.METADATA;
import static org.apache.kafka.common.protocol.ApiKeys.OFFSET_COMMIT;
import static org.apache.kafka.common.protocol.ApiKeys.OFFSET_FETCH;
import static org.apache.kafka.common.protocol.ApiKeys.SHARE_FETCH;
import static org.apache.kafka.common.protocol.ApiKeys.SYNC_GROUP;

import brokerfromscratch.testkit.outside.Needed;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * What each command needs from the session's broker. A command that isn't listed works on both brokers, at every lab. Requests
 * count, and not the session's lab, because a learner's project may be ahead of that lab or behind it.
 */
enum Needs {
    // topics(), leaders(topic), leader(topic, partition), and whatever waits for a group
    TOPICS(requests(METADATA), leader()),
    TOPIC(requests(METADATA, CREATE_TOPICS), leader()),
    TOPIC_WITH_REPLICAS(large("the small one keeps every partition on every node")),
    TOPIC_WITH_MORE_PARTITIONS(requests(CREATE_PARTITIONS)),
    TOPIC_WITH_OTHER_SETTINGS(requests(INCREMENTAL_ALTER_CONFIGS)),
    SETTINGS(requests(DESCRIBE_CONFIGS), leader()),
    REPLICAS(requests(METADATA, LIST_OFFSETS), leader()),
    MOVE_LEADER(requests(ALTER_PARTITION_REASSIGNMENTS)),

    PRODUCE(requests(ApiKeys.PRODUCE, INIT_PRODUCER_ID), leader()),
    PRODUCE_WITH_OWN_PRODUCER(requests(ApiKeys.PRODUCE), leader()),
    // also records, counts and awaitRecords
    CONSUME(requests(FETCH, LIST_OFFSETS), leader()),

    MEMBER(requests(FIND_COORDINATOR, JOIN_GROUP, SYNC_GROUP, OFFSET_FETCH), leader()),
    MEMBER_WITH_NEW_PROTOCOL(requests(CONSUMER_GROUP_HEARTBEAT)),
    MEMBER_WITH_INSTANCE_ID(version(JOIN_GROUP, 5, "a static member")),
    GROUP(requests(DESCRIBE_GROUPS), leader()),
    COORDINATOR(requests(FIND_COORDINATOR), leader()),
    AWAIT_NO_LAG(requests(CONSUMER_GROUP_DESCRIBE)),
    SHARE_CONSUMER(requests(SHARE_FETCH)),
    // also streams with exactly_once_v2
    TRANSACTION(requests(END_TXN)),
    TRANSACTIONS(requests(LIST_TRANSACTIONS)),

    STREAMS(requests(FIND_COORDINATOR, JOIN_GROUP, SYNC_GROUP, OFFSET_FETCH, OFFSET_COMMIT), leader()),
    STREAMS_WITH_SECOND_INSTANCE(requests(DESCRIBE_GROUPS)),

    // also segments, segment and awaitCleanup
    LOG(large("it reads segment files", Needs::howToSeeFiles)),
    METRICS(large("it reads the metrics of brokers in this JVM")),
    // also isolate
    CUT(large("these nodes reach each other directly", () -> "Here, try pause(id).")),
    // and all commands for sites
    SITES(large("it is for two sites with MirrorMaker")),

    QUORUM(requests(DESCRIBE_QUORUM)),
    JOURNAL(small("log(\"__cluster_metadata\") or log(topic)")),
    OUTPUT(small("warnings()"));

    private static final String WHERE_LARGE = "To get the large broker, open ./lab jshell without the number of a lab.";
    private static final Duration AGREEMENT_LIMIT = Duration.ofSeconds(3);
    /** The requests that no check demands, and the lab whose chapter shows how to add each. */
    private static final Map<ApiKeys, Integer> OPTIONAL = Map.of(DESCRIBE_CONFIGS, 31, DESCRIBE_GROUPS, 35);

    private final List<Runnable> checks;

    Needs(Runnable... checks) {
        this.checks = List.of(checks);
    }

    /** Throws a {@link Refusal} if something is missing. If three small nodes are electing a leader, it waits for that. */
    void check() {
        checks.forEach(Runnable::run);
    }

    // ---- which broker ----

    private static Runnable large(String because) {
        return large(because, () -> "");
    }

    private static Runnable large(String because, Supplier<String> instead) {
        return () -> {
            if (OwnBroker.isInUse()) {
                throw new Refusal("this command needs the large broker, because " + because + ".",
                    (WHERE_LARGE + "\n" + instead.get()).strip());
            }
        };
    }

    private static String howToSeeFiles() {
        return Journals.canBeShown() ? "Here, try journal()." : "Here, any files are in cluster().dataOf(1).";
    }

    private static Runnable small(String instead) {
        return () -> {
            if (!OwnBroker.isInUse()) {
                throw new Refusal("this command is for the small broker of labs 31 to 38, as in ./lab jshell 38 --finished.",
                    "Here, try " + instead + ".");
            }
        };
    }

    // ---- requests ----

    private static Runnable requests(ApiKeys... kinds) {
        return () -> List.of(kinds).forEach(Needs::request);
    }

    /** Throws a {@link Refusal} unless the broker offers this request. */
    static void request(ApiKeys kind) {
        if (OwnBroker.offers(kind)) {
            return;
        }
        var missing = "this command needs the request " + kind.name + ", which this broker does not offer";
        var lab = Optional.ofNullable(OPTIONAL.get(kind))
            .or(() -> Needed.ALL.stream().filter(needed -> needed.api() == kind).map(Needed::lab).findFirst())
            .orElseThrow(() -> new Refusal(missing + "; the large broker does.", WHERE_LARGE));
        throw new Refusal(missing + " yet (%slab %d).".formatted(OPTIONAL.containsKey(kind) ? "optional in " : "", lab),
            "To try it with ours, open ./lab jshell " + lab + " --finished.");
    }

    private static Runnable version(ApiKeys kind, int version, String feature) {
        return () -> {
            if (OwnBroker.highestVersion(kind) < version) {
                large(feature + " needs " + kind.name + " in version " + version).run();
            }
        };
    }

    // ---- three small nodes ----

    /** Without a majority, a command still runs, because what it does then is often the point of the experiment. */
    private static Runnable leader() {
        return () -> {
            if (OwnBroker.isInUse() && ShellCommands.cluster().brokerIds().size() > 1 && ClusterView.hasMajority()) {
                Quorum.awaitLeader();
                if (LaterFeature.REPLICATION.isMissing()) {
                    requireSharedTopics();
                }
            }
        };
    }

    /** Fails if a topic exists on only some nodes, because what a client gets then depends on the node that it asks. */
    private static void requireSharedTopics() {
        if (Wait.quietly(AGREEMENT_LIMIT, () -> Wait.unless(ClusterView.agreeOnTopics(), "all nodes to list the same topics"))
                .isPresent()) {
            throw new Refusal("the nodes list different topics: " + LaterFeature.REPLICATION.inWords());
        }
    }
}

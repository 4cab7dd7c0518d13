package brokerfromscratch.testkit.shell;

import brokerfromscratch.brokers.CompiledSources;
import brokerfromscratch.brokers.LiveNode;
import brokerfromscratch.brokers.Pause;
import brokerfromscratch.brokers.admin.DirectRequests;
import brokerfromscratch.brokers.machine.BrokerFailure;
import brokerfromscratch.brokers.machine.Processes;
import brokerfromscratch.testkit.Patience;
import brokerfromscratch.testkit.RawConnection;
import brokerfromscratch.testkit.faults.LinkedCluster;
import brokerfromscratch.testkit.outside.Needed;
import java.io.File;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * The small broker of labs 31 to 38 as the session's cluster. It may be half built, so a command first asks here whether it
 * offers the necessary requests. In a session with the large broker, each such test passes.
 */
public final class OwnBroker {
    /** {@code lab jshell NN} sets these system properties: the program's class path, and the number of nodes to begin with. */
    private static final String CLASS_PATH = "lab.own.classpath";
    private static final String NODES = "lab.own.brokers";
    /** Unless the program is ours, it also sets these: the learner's sources, and their checksum when they were compiled. */
    private static final String SOURCES = "lab.own.sources";
    private static final String CHECKSUM = "lab.own.checksum";
    private static final Duration SILENT_AFTER = Duration.ofSeconds(3);
    /** The requests that no check demands, and the lab whose chapter shows how to add each. */
    private static final Map<ApiKeys, Integer> OPTIONAL = Map.of(ApiKeys.DESCRIBE_CONFIGS, 31, ApiKeys.DESCRIBE_GROUPS, 35);

    private static volatile OwnBrokerWatcher watcher = new OwnBrokerWatcher(false);
    private static volatile ApiVersionsResponseData offer;      // null until a command needs it; the same for all nodes

    private OwnBroker() {}

    /** Returns true in a session of labs 31 to 38. */
    public static boolean isInUse() {
        return System.getProperty(CLASS_PATH) != null;
    }

    /** Starts the first cluster. JShell calls this at its start, and opens even if the program fails. */
    public static void open() {
        try {
            ShellCommands.cluster(Integer.getInteger(NODES, 1));
        } catch (BrokerFailure e) {
            watcher.take().forEach(line -> Screen.say("%s", line));
            Screen.say("%s", e.getMessage());
        }
        Screen.say("Commands: topic(name)  produce(topic, value)  consume(topic)  output()  help()");
    }

    static LinkedCluster start(int nodes, Map<String, String> settings) {
        offer = null;
        watcher = new OwnBrokerWatcher(nodes > 1);
        var plan = LiveNode.plan(nodes, Pause.allowedIn(OwnBroker::command), watcher).with(settings);
        var cluster = LinkedCluster.ofOwnBroker(plan, OwnBroker::highestVersion);
        cluster.observe(watcher);
        return cluster;
    }

    private static List<String> command(Path settings) {
        try {
            var testkit = Path.of(OwnBrokerMain.class.getProtectionDomain().getCodeSource().getLocation().toURI());
            return Processes.java("-cp", System.getProperty(CLASS_PATH) + File.pathSeparator + testkit,
                OwnBrokerMain.class.getName(), settings.toString());
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    static OwnBrokerWatcher watcher() {
        return watcher;
    }

    /** Returns true if the learner has edited the program since the shell compiled it. */
    static boolean runsOldCode() {
        var folder = System.getProperty(SOURCES);
        return folder != null && new CompiledSources(Path.of(folder), Long.getLong(CHECKSUM)).haveChanged();
    }

    // ---- what it can serve ----

    /** Fails in a session with the small broker. {@code because} completes the message. */
    static void requireLarge(String because) {
        if (isInUse()) {
            throw Slips.shorten(new IllegalStateException("this command needs the large broker, because " + because));
        }
    }

    /** Fails unless the broker offers these requests. If three nodes are electing a leader, it waits for that. */
    static void prepareFor(ApiKeys... kinds) {
        require(kinds);
        if (isInUse() && ShellCommands.cluster().brokerIds().size() > 1 && ClusterView.hasMajority()) {
            OwnBrokerCommands.leader();
            if (LaterFeature.REPLICATION.isMissing()) {
                requireSharedTopics();
            }
        }
    }

    /** Fails if a topic exists on only some nodes, because what a client gets then depends on the node that it asks. */
    private static void requireSharedTopics() {
        Wait.quietly(SILENT_AFTER, () -> Wait.unless(ClusterView.agreeOnTopics(), "all nodes to list the same topics"))
            .ifPresent(missing -> {
                throw new IllegalStateException("the nodes list different topics: " + LaterFeature.REPLICATION.inWords());
            });
    }

    /** Fails unless the broker offers these requests. */
    static void require(ApiKeys... kinds) {
        for (var kind : kinds) {
            if (!offers(kind)) {
                throw new IllegalStateException("this command needs the request %s, which this broker does not offer%s"
                    .formatted(kind.name, whereToGet(kind)));
            }
        }
    }

    private static String whereToGet(ApiKeys kind) {
        if (OPTIONAL.containsKey(kind)) {
            return " yet (optional in lab " + OPTIONAL.get(kind) + ")";
        }
        return Needed.ALL.stream().filter(needed -> needed.api() == kind).findFirst()
            .map(needed -> " yet (lab " + needed.lab() + ")").orElse("; the large broker does");
    }

    static boolean offers(ApiKeys kind) {
        return !isInUse() || offer().apiKeys().find(kind.id) != null;
    }

    static int highestVersion(ApiKeys kind) {
        require(kind);
        return isInUse() ? offer().apiKeys().find(kind.id).maxVersion() : kind.latestVersion();
    }

    private static ApiVersionsResponseData offer() {
        if (offer == null) {
            var brokers = FaultCommands.linked().direct();
            var port = brokers.portOf().applyAsInt(brokers.working().get(0));
            try (var connection = RawConnection.to(port)) {
                var request = connection.send(ApiKeys.API_VERSIONS, (short) 0, new ApiVersionsRequestData());
                if (!Patience.atMost(SILENT_AFTER, connection::hasInput)) {
                    throw new SocketTimeoutException("nothing arrives");
                }
                var response = connection.receive(request);
                offer = (ApiVersionsResponseData) DirectRequests.withoutErrors(response);
            } catch (IOException | RuntimeException e) {
                throw new IllegalStateException("this command needs the request ApiVersions, to which this broker gives no "
                    + "valid response yet (lab 31): " + e.getMessage());
            }
        }
        return offer;
    }
}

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
 * The small broker of labs 31 to 38 as the session's cluster. It may be half built, so {@code Needs} asks here which requests
 * it offers. The large broker counts as offering all.
 */
public final class OwnBroker {
    /** {@code lab jshell NN} sets these system properties: the program's class path, and the number of nodes to begin with. */
    static final String CLASS_PATH = "lab.own.classpath";
    private static final String NODES = "lab.own.brokers";
    /** Unless the program is ours, it also sets these: the learner's sources, and their checksum when they were compiled. */
    private static final String SOURCES = "lab.own.sources";
    private static final String CHECKSUM = "lab.own.checksum";
    /** It sets this one to true if the program replicates, but lacks the code of step 38.2. */
    private static final String IS_EARLY = "lab.own.early";
    private static final Duration SILENT_AFTER = Duration.ofSeconds(3);

    private static volatile OwnBrokerWatcher watcher = new OwnBrokerWatcher(false);
    private static volatile EarlyCluster early = new EarlyCluster(false);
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
            if (!watcher.isAtStub()) {
                watcher.take().forEach(line -> Screen.say("%s", line));
                Screen.say("%s", e.getMessage());
            }
        }
        Screen.say("Commands: topic(name)  produce(topic, value)  consume(topic)  output()  help()");
    }

    static LinkedCluster start(int nodes, Map<String, String> settings) {
        offer = null;
        watcher = new OwnBrokerWatcher(nodes > 1);
        early = new EarlyCluster(nodes > 1 && Boolean.getBoolean(IS_EARLY));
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

    static EarlyCluster early() {
        return early;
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

    static boolean offers(ApiKeys kind) {
        return !isInUse() || offer().apiKeys().find(kind.id) != null;
    }

    static int highestVersion(ApiKeys kind) {
        Needs.request(kind);
        return isInUse() ? offer().apiKeys().find(kind.id).maxVersion() : kind.latestVersion();
    }

    private static ApiVersionsResponseData offer() {
        if (offer == null) {
            ClusterView.requireAnyBroker();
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
                throw new Refusal("this command needs the request ApiVersions, to which this broker gives no "
                    + "valid response yet (lab 31): " + e.getMessage());
            }
        }
        return offer;
    }
}

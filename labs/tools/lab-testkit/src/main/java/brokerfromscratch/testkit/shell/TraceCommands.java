package brokerfromscratch.testkit.shell;

import brokerfromscratch.testkit.faults.LinkedCluster;
import brokerfromscratch.testkit.faults.TracePrinter;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;

/** The command of JShell that shows what clients and brokers say to each other. */
public final class TraceCommands {
    private static final Set<ApiKeys> HEARTBEATS =
        EnumSet.of(ApiKeys.HEARTBEAT, ApiKeys.CONSUMER_GROUP_HEARTBEAT, ApiKeys.SHARE_GROUP_HEARTBEAT);
    private static final Set<String> HIDDEN = ConcurrentHashMap.newKeySet();

    private static Runnable stop = () -> {};

    private TraceCommands() {}

    /**
     * Prints the requests of all clients and their responses from now on, in place of an earlier trace. It ends with the cluster.
     *
     * @param words none for all requests but the routine ones; names of requests, such as {@code Produce}, for only those;
     *     {@code heartbeats} to add those; {@code all} to leave out nothing; or {@code off}. Of the requests between brokers,
     *     it sees those that elect the controller, and shows them for {@code Vote}, {@code BeginQuorumEpoch} and {@code all}
     */
    public static void trace(String... words) {
        Command.run(() -> replaceTrace(words));
    }

    private static void replaceTrace(String... words) {
        if (words.length == 1 && words[0].equalsIgnoreCase("off")) {
            stop.run();
            stop = () -> {};
            return;
        }
        var cluster = FaultCommands.linked();
        var named = EnumSet.noneOf(ApiKeys.class);
        var added = EnumSet.noneOf(ApiKeys.class);
        for (var word : words) {
            switch (word.toLowerCase(Locale.ROOT)) {
                case "all" -> Collections.addAll(added, ApiKeys.values());
                case "heartbeats" -> added.addAll(HEARTBEATS);
                default -> named.add(kind(word));
            }
        }
        var always = EnumSet.copyOf(named);
        always.remove(ApiKeys.FETCH);                     // an idle consumer sends two in each second
        always.remove(ApiKeys.SHARE_FETCH);
        always.addAll(added);
        stop.run();
        var printer = new TracePrinter(cluster, named.isEmpty() ? EnumSet.allOf(ApiKeys.class) : named, always,
            line -> Screen.say("%s", line)).hiding(HIDDEN);
        var stops = List.of(cluster.observe(printer),
            Collections.disjoint(always, LinkedCluster.ELECTION) ? () -> {} : cluster.observeElections(printer));
        stop = () -> stops.forEach(Runnable::run);
        named.stream().flatMap(kind -> whatIsHidden(kind).stream()).distinct().forEach(remark -> Screen.say("%s", remark));
    }

    /** Returns a remark if the trace would be silent although such requests are sent, or although you expect them. */
    private static Optional<String> whatIsHidden(ApiKeys kind) {
        var isAlone = ShellCommands.cluster().brokerIds().size() == 1;
        var isOfElection = LinkedCluster.ELECTION.contains(kind);
        if (kind == ApiKeys.FETCH && !isAlone && !OwnBroker.isInUse()) {
            return Optional.of("trace can't see the followers' Fetch requests; log(topic) shows what they have copied");
        } else if (!isOnlyBetweenBrokers(kind)) {
            return Optional.empty();
        } else if (isAlone) {
            return Optional.of(kind.name + " is sent between brokers, and this cluster has only one");
        } else if (OwnBroker.isInUse()) {
            return Optional.of("trace can't see votes or other messages between the nodes; try output()"
                + (OwnBroker.offers(ApiKeys.DESCRIBE_QUORUM) ? " and quorum()" : ""));
        }
        return isOfElection ? Optional.empty()
            : Optional.of("between the brokers, trace sees only Vote and BeginQuorumEpoch; try log(\"__cluster_metadata\")");
    }

    private static boolean isOnlyBetweenBrokers(ApiKeys kind) {
        return kind == ApiKeys.FETCH_SNAPSHOT
            || kind.clusterAction && kind != ApiKeys.DESCRIBE_QUORUM && kind != ApiKeys.UPDATE_FEATURES;
    }

    /** Leaves a client out of the trace during an action. */
    static void hiding(String clientId, Runnable action) {
        HIDDEN.add(clientId);
        try {
            action.run();
        } finally {
            HIDDEN.remove(clientId);
        }
    }

    private static ApiKeys kind(String word) {
        return Stream.of(ApiKeys.values()).filter(kind -> kind.name.equalsIgnoreCase(word.replace("_", ""))).findFirst()
            .orElseThrow(() -> new IllegalArgumentException("there is no request \"" + word
                + "\". Try trace(), trace(\"Produce\", \"Fetch\"), trace(\"heartbeats\"), trace(\"all\") or trace(\"off\")"));
    }
}

package brokerfromscratch.testkit.shell;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeQuorumRequest;

/** The commands of JShell that only the small broker of labs 31 to 38 has. */
public final class OwnBrokerCommands {
    private static final Duration ELECTION_LIMIT = Duration.ofSeconds(20);      // as in the checks
    private static final int NOBODY = -1;

    /** The leader and the term that one node reports. The leader is -1 if the node names none. */
    public record QuorumRow(int broker, int leader, int term) {}

    private static volatile int lastLeader = NOBODY;                            // of three nodes

    private OwnBrokerCommands() {}

    /** Prints what the nodes have printed since the last call, up to the last 200 lines. */
    public static void output() {
        Command.runToEnd(() -> {
            requireSmall("warnings()");
            var lines = OwnBroker.watcher().take();
            lines.forEach(line -> Screen.say("%s", line));
            if (lines.isEmpty()) {
                Screen.say("no broker has printed anything new");
            }
        });
    }

    /** Returns the response of each running node to DescribeQuorum, without waiting for an election. */
    public static Rows<QuorumRow> quorum() throws IOException {
        return Command.call(() -> {
            requireSmall("admin().describeMetadataQuorum()");
            return new Rows<>("quorum", rows(), ClusterView.faults());
        });
    }

    /** Returns the node that leads. If that one is down or paused, this waits for the next. */
    public static int leader() {
        return Command.call(() -> {
            requireSmall("leader(topic, partition)");
            ClusterView.requireMajority();
            return ShellCommands.cluster().brokerIds().size() == 1 ? ShellCommands.cluster().onlyBroker() : awaitLeader();
        });
    }

    private static int awaitLeader() {
        var named = new HashSet<Integer>();
        Wait.quietly(ELECTION_LIMIT, () -> {
            named.clear();
            rows().forEach(row -> named.add(row.leader()));
            return Wait.unless(named.size() == 1 && ClusterView.healthy().containsAll(named), "the election of a leader");
        }).ifPresent(missing -> {
            throw new IllegalStateException("the nodes have not agreed on a running leader within %d s; see quorum() and output()"
                .formatted(ELECTION_LIMIT.toSeconds()));
        });
        lastLeader = named.iterator().next();
        return lastLeader;
    }

    /** Prints a remark if this node was the leader of a cluster that replicates but can't fail over safely yet. */
    static void remarkOnLossOf(int id) {
        if (id == lastLeader && ShellCommands.cluster().brokerIds().size() > 1 && !LaterFeature.REPLICATION.isMissing()) {
            LaterFeature.FAIL_OVER.remarkIfMissing();
        }
    }

    private static List<QuorumRow> rows() throws IOException {
        var request = DescribeQuorumRequest.singletonRequest(Topic.CLUSTER_METADATA_TOPIC_PARTITION);
        var rows = new ArrayList<QuorumRow>();
        for (var id : ClusterView.healthy()) {
            var response = (DescribeQuorumResponseData) FaultCommands.linked().direct().ask(id, 0, request).data();
            rows.add(response.topics().stream().flatMap(topic -> topic.partitions().stream())
                .filter(log -> log.errorCode() == Errors.NONE.code()).findFirst()
                .map(log -> new QuorumRow(id, log.leaderId(), log.leaderEpoch())).orElse(new QuorumRow(id, NOBODY, -1)));
        }
        return rows;
    }

    private static void requireSmall(String instead) {
        if (!OwnBroker.isInUse()) {
            throw new IllegalStateException("this command is for the small broker of labs 31 to 38. Here, try " + instead);
        }
    }
}

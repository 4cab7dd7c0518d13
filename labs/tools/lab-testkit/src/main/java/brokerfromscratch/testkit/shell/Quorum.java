package brokerfromscratch.testkit.shell;

import brokerfromscratch.testkit.shell.OwnBrokerCommands.QuorumRow;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.PartitionData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeQuorumRequest;

/**
 * Finds out what each node knows about the Raft election. A small node tells that in its response to DescribeQuorum. One of three
 * large brokers would forward that request to its leader, so its own view comes from its metrics.
 */
final class Quorum {
    private static final Duration ELECTION_LIMIT = Duration.ofSeconds(20);      // as in the checks
    private static final String RAFT_METRICS = "kafka.server:type=raft-metrics";
    private static final int NOBODY = -1;

    private static volatile int lastLeader = NOBODY;                            // of three nodes

    /**
     * What one node reports.
     *
     * @param committed how many entries are committed; empty if the node doesn't report that
     * @param details   its role, its vote and the end of its log, in words; only of a large broker
     */
    record View(int node, int leader, int term, OptionalLong committed, Optional<String> details) {
        /** Returns true if this node reports an entry as committed. Another node's entry at the same index doesn't count. */
        boolean hasCommitted(long index, List<Integer> holders) {
            return holders.contains(node) && index < committed.orElse(0);
        }
    }

    private Quorum() {}

    static Rows<QuorumRow> table() {
        var views = views();
        var notes = new ArrayList<>(views.stream().flatMap(view -> view.details().stream()).toList());
        notes.addAll(ClusterView.faults());
        ClusterView.healthy().forEach(one -> ClusterView.healthy().stream()
            .filter(other -> one < other && ClusterView.isCut(one, other))
            .forEach(other -> notes.add("nothing passes between brokers " + one + " and " + other)));
        ClusterView.healthy().stream().filter(id -> views.stream().noneMatch(view -> view.node() == id))
            .forEach(id -> notes.add("broker " + id + " runs, but doesn't answer yet"));
        var leader = leaderIn(views);
        if (ShellCommands.cluster().brokerIds().size() == 1) {
            notes.add("a single broker leads without an election");
        } else {
            notes.addAll(notesOnElection(views, leader, ClusterView.hasMajority()));
        }
        if (!OwnBroker.isInUse() && leader.isPresent()) {
            notes.add("broker %d is the controller, and its term is called an epoch; see log(\"__cluster_metadata\")"
                .formatted(leader.get().node()));
        }
        return new Rows<>("quorum", views.stream().map(view -> new QuorumRow(view.node(), view.leader(), view.term())).toList(),
            notes);
    }

    /** Explains a table in which the real leader is missing, or in which a cut-off, paused or deposed node names itself. */
    static List<String> notesOnElection(List<View> views, Optional<View> leader, boolean hasMajority) {
        var former = views.stream().filter(view -> view.leader() == view.node() && !leader.equals(Optional.of(view))).toList();
        var notes = new ArrayList<String>();
        former.forEach(view -> notes.add("broker " + view.node() + " still reports that it leads, but it can't commit anything"));
        if (!hasMajority) {
            notes.add("without a majority, nothing is committed and no leader can be elected");
        } else if (leader.isEmpty()) {
            notes.add((former.isEmpty() ? "no running node leads at this moment" : "the others have no new leader yet")
                + "; leader() waits for the election");
        }
        return notes;
    }

    /** Returns the view of the node that leads now. A deposed leader may not know it yet, so the highest term counts. */
    static Optional<View> leader() {
        return ClusterView.healthy().isEmpty() || !OwnBroker.offers(ApiKeys.DESCRIBE_QUORUM) ? Optional.empty()
            : leaderIn(views());
    }

    private static Optional<View> leaderIn(List<View> views) {
        return views.stream().filter(view -> view.leader() == view.node() && ClusterView.faultOf(view.node()).isEmpty())
            .max(Comparator.comparingInt(View::term));
    }

    /** Waits until each node that can reach the leader names it, and returns it. */
    static int awaitLeader() {
        ClusterView.requireMajority();
        if (ShellCommands.cluster().brokerIds().size() == 1) {
            return ShellCommands.cluster().onlyBroker();
        } else if (!OwnBroker.offers(ApiKeys.DESCRIBE_QUORUM)) {
            throw new Refusal("three nodes need a leader, and they report one from lab 36 on. Until then, use cluster(1).");
        }
        if (Wait.quietly(ELECTION_LIMIT, () -> Wait.unless(noteAgreement(), "the election of a leader")).isPresent()) {
            throw new Refusal("the nodes have not agreed on a running leader within %d s; see quorum() and %s"
                .formatted(ELECTION_LIMIT.toSeconds(), OwnBroker.isInUse() ? "output()" : "trace(\"Vote\")")
                + OwnBroker.early().remedy());
        }
        return lastLeader;
    }

    private static boolean noteAgreement() throws IOException {
        var views = views();
        var agreed = leaderIn(views).map(View::node).filter(leader -> {
            var reached = ClusterView.healthy().stream().filter(id -> !ClusterView.isCut(id, leader)).toList();
            var following = views.stream().filter(view -> view.leader() == leader).map(View::node).toList();
            return reached.size() > 1 && following.containsAll(reached);
        });
        if (agreed.isEmpty()) {
            OwnBroker.watcher().requireNoStub();
        }
        OwnBroker.early().writeIfStuck();
        agreed.ifPresent(leader -> lastLeader = leader);
        return agreed.isPresent();
    }

    /** Prints a remark if this node was the leader of a cluster that replicates but can't fail over safely yet. */
    static void remarkOnLossOf(int id) {
        if (id == lastLeader || !ClusterView.hasMajority()) {
            OwnBroker.early().noteElectionByUser();
        }
        if (id == lastLeader && ShellCommands.cluster().brokerIds().size() > 1 && !LaterFeature.REPLICATION.isMissing()) {
            LaterFeature.FAIL_OVER.remarkIfMissing();
        }
    }

    /** Returns the view of each node that answers, even if it is cut off. */
    private static List<View> views() {
        var ids = ShellCommands.cluster().brokerIds();
        if (OwnBroker.isInUse() || ids.size() == 1) {
            return ClusterView.healthy().stream().flatMap(id -> described(id).stream()).toList();
        }
        return ids.stream().flatMap(id -> Optional.ofNullable(ShellCommands.cluster().metrics(id).get(RAFT_METRICS))
            .map(raft -> measured(id, raft)).stream()).toList();
    }

    private static Optional<View> described(int id) {
        try {
            var request = DescribeQuorumRequest.singletonRequest(Topic.CLUSTER_METADATA_TOPIC_PARTITION);
            var response = (DescribeQuorumResponseData) ClusterView.direct().ask(id, 0, request).data();
            return Optional.of(response.topics().stream().flatMap(topic -> topic.partitions().stream())
                .filter(log -> log.errorCode() == Errors.NONE.code()).findFirst()
                .map(log -> new View(id, log.leaderId(), log.leaderEpoch(), committed(log), Optional.empty()))
                .orElse(new View(id, NOBODY, -1, OptionalLong.empty(), Optional.empty())));
        } catch (IOException noAnswer) {
            return Optional.empty();
        }
    }

    /** These fields are optional in the labs, and a field that nobody has filled in is 0. */
    private static OptionalLong committed(PartitionData log) {
        var isFilledIn = log.highWatermark() > 0 || log.currentVoters().stream().anyMatch(voter -> voter.logEndOffset() > 0);
        return isFilledIn ? OptionalLong.of(log.highWatermark()) : OptionalLong.empty();
    }

    private static View measured(int id, Map<String, Number> raft) {
        var vote = raft.get("current-vote").intValue();
        var role = raft.get("current-state").toString().replace("prospective", "prospective (it asks for pre-votes)");
        var details = "broker %d: %s, voted for %s in its term; its log ends at offset %s, in term %s".formatted(id,
            role, vote < 0 ? "nobody" : vote, raft.get("log-end-offset"), raft.get("log-end-epoch"));
        var committed = raft.get("high-watermark").longValue();
        return new View(id, raft.get("current-leader").intValue(), raft.get("current-epoch").intValue(),
            committed < 0 ? OptionalLong.empty() : OptionalLong.of(committed), Optional.of(details));
    }
}

package brokerfromscratch.playground.replication;

import static brokerfromscratch.playground.replication.NodeIds.BROKERS;

import brokerfromscratch.playground.replication.ClusterScene.Acknowledged;
import brokerfromscratch.playground.replication.ClusterScene.Node;
import brokerfromscratch.playground.replication.Judge.Finding;
import java.util.Optional;

/**
 * Finds the elections in which Apache Kafka would do worse than our brokers. If all replicas that were in sync or eligible have
 * crashed, it elects the last leader without looking at any log ({@code PartitionChangeBuilder.canElectLastKnownLeader}).
 */
final class KafkaElection {
    private static final String RULE =
        "If all possible leaders have crashed, release 4.4 elects the last leader without comparing logs. ";

    private KafkaElection() {}

    /** Explains an election at which the last leader lacked an acknowledged record. */
    static Optional<Finding> loss(GameHistory history) {
        return history.elections.stream().flatMap(election -> election.lackedBy(election.lastLeader()).stream().map(letter ->
            new Finding("Here, broker " + election.leader() + " was elected with `" + letter + "`.",
                "Our brokers compared their logs.").withKafka(RULE + "That was broker "
                    + election.lastLeader() + ", which came back without `" + letter + "`, so the others would delete it.")))
            .findFirst();
    }

    /** Warns if another candidate lacked one, because Kafka's timeouts may end in another order. Otherwise, it is empty. */
    static String risk(GameHistory history) {
        return history.elections.stream().flatMap(election -> BROKERS.stream().flatMap(id -> election.lackedBy(id).stream()
            .map(letter -> RULE + "Here, that was broker " + election.lastLeader() + ". If it is broker " + id + ", `" + letter
                + "` is lost."))).findFirst().or(() -> coming(history)).orElse("");
    }

    /** Warns if the partition waits only for crashed brokers, and the last leader lacks a record that one of them has. */
    private static Optional<String> coming(GameHistory history) {
        var now = history.now();
        var awaited = now.awaited().stream().map(now::node).toList();
        return now.writes().acknowledged().stream().map(Acknowledged::value)
            .filter(letter -> awaited.stream().allMatch(Node::isDown) && awaited.stream().anyMatch(node -> node.has(letter)))
            .filter(letter -> !now.node(history.lastLeader()).has(letter)).findFirst()
            .map(letter -> RULE + "That is broker " + history.lastLeader() + ", so `" + letter + "` would not be safe.");
    }
}

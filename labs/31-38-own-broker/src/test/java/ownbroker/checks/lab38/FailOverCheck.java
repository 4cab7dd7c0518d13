package ownbroker.checks.lab38;

import brokerfromscratch.testkit.Patience;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.outside.Brokers;
import brokerfromscratch.testkit.outside.Caller;
import brokerfromscratch.testkit.outside.OnBrokers;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import ownbroker.checks.Quorum;
import ownbroker.checks.Requests;
import ownbroker.checks.Topic;

@Step(1)
@OnBrokers(value = 3, needsSteadyLeader = true)
@DisplayName("Lab 38, step 1: A new leader")
class FailOverCheck {
    private static final int LARGE_RECORDS = 24;
    private static final Duration ONE_TRY = Duration.ofSeconds(1);

    @Test
    @DisplayName("has all that was acknowledged, without waiting for the next write")
    void takesOver(Brokers brokers, Caller caller) {
        var readings = Topic.create(brokers, caller, "readings", 1);
        var ship = readings.newProducerId();
        readings.commit("monitor", 0, 1);
        readings.write(0, Requests.batch(ship, 0, "a", "b"));
        var quorum = new Quorum(brokers, caller);
        quorum.letFollowersCatchUp(readings.leader());

        brokers.restartAll();
        readings.awaitAt(1,
            "After a start, no node knows what is committed, and a leader may count copies only for an entry of its "
            + "own term. So a new leader appends an empty entry.");
        caller.askUntil(Requests.fetch("readings", 0, Requests.NO_LIMIT, 0), answer -> answer.error() == Errors.NONE
            && Topic.valuesIn(answer.response(FetchResponseData.class)).size() == 2, "both records",
            "A new leader serves clients when it has applied all entries of the leaders before it.");
        readings.write(0, Requests.batch(ship, 2, "c"));
        var leader = readings.leader();
        quorum.letFollowersCatchUp(leader);
        brokers.kill(leader);

        caller.expect("the offset for the last batch, sent again", readings.write(0, Requests.batch(ship, 2, "c")), 2L,
            "The new leader has applied the same requests as the old one, so it knows this sequence number.");
        caller.expect("the committed offset", readings.committed("monitor", 0), 1L,
            "Commits are replicated like records. A leader answers only when it has applied those of the leaders before it.");
    }

    @Test
    @DisplayName("has the last commit that the coordinator before it has acknowledged")
    void hasCommit(Brokers brokers, Caller caller) {
        var readings = Topic.create(brokers, caller, "readings", 1);
        readings.commit("monitor", 0, 1);
        readings.commit("monitor", 0, 2);

        var coordinator = readings.coordinator("monitor");
        new Quorum(brokers, caller).letFollowersCatchUp(coordinator);
        brokers.kill(coordinator);

        caller.askUntil(Requests.committed("monitor", "readings", 0),
            answer -> answer.error() == Errors.NONE && Topic.committedIn(answer).equals(List.of(2L)), "offset 2",
            "Commits are replicated like records.");
    }

    /** The leader's first entry is committed only when its one follower has caught up, so there is time to ask it before. */
    @Test
    @DisplayName("tells no client of a state that lacks the entries of earlier leaders")
    void notTooEarly(Brokers brokers, Caller caller) {
        var readings = Topic.create(brokers, caller, "readings", 1);
        var leader = readings.leader();
        var behind = brokers.othersThan(leader).get(0);
        brokers.kill(behind);
        for (int i = 0; i < LARGE_RECORDS; i++) {
            readings.write(0, "x".repeat(500_000));
        }
        brokers.killAll();

        brokers.note("broker " + behind + " has missed 12 MB, so only broker " + leader + " can be elected");
        brokers.launch(leader);
        Patience.atMost(Duration.ofSeconds(3), () -> hasAll(leader, brokers, caller));      // a new JVM answers slowly
        brokers.launch(behind);

        // Kafka may wait for the third broker, so the leader need not get there
        Patience.atMost(Duration.ofSeconds(8), () -> hasAll(leader, brokers, caller));
    }

    /** Returns false while the node sends its clients away, and fails if it tells them something wrong. */
    private static boolean hasAll(int node, Brokers brokers, Caller caller) {
        var why = "Until an entry of its own term is committed, a node lacks the entries before it. Meanwhile it answers ";
        caller.tryNode(node, Requests.metadata("readings"), ONE_TRY).ifPresent(answer ->
            caller.expect("the topic readings in Metadata", answer.error(), answer.error() != Errors.UNKNOWN_TOPIC_OR_PARTITION,
                "its partitions, or LEADER_NOT_AVAILABLE", why + "LEADER_NOT_AVAILABLE."));
        var end = caller.tryNode(node, Requests.listOffsets("readings", 0, ListOffsetsRequest.LATEST_TIMESTAMP), ONE_TRY)
            .filter(answer -> answer.error() == Errors.NONE)
            .map(answer -> Topic.offsetIn(answer.response(ListOffsetsResponseData.class)));
        end.ifPresent(offset -> caller.expect("the end of the partition in ListOffsets", offset, offset >= LARGE_RECORDS,
            LARGE_RECORDS + ", or an error", why + "NOT_LEADER_OR_FOLLOWER."));
        return end.isPresent() || brokers.happensWithin(Duration.ofMillis(10), () -> false);
    }
}

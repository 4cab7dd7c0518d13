package ownbroker.checks.lab38;

import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.outside.Brokers;
import brokerfromscratch.testkit.outside.Caller;
import brokerfromscratch.testkit.outside.Ledger;
import brokerfromscratch.testkit.outside.OnBrokers;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import ownbroker.checks.DataFiles;
import ownbroker.checks.Quorum;
import ownbroker.checks.Requests;
import ownbroker.checks.Topic;

@Step(2)
@OnBrokers(3)
@DisplayName("A node that returns with an old journal")
class StaleNodeCheck {
    private static final int ATTEMPTS = 3;

    @Test
    @DisplayName("does not become a leader that lacks acknowledged records")
    void behind(Brokers brokers, Caller caller) {
        var readings = Topic.create(brokers, caller, "readings", 1);
        var ledger = new Ledger(brokers, "readings", 1);
        for (int round = 0; round < 2; round++) {
            ledger.write(5, "All three nodes run.");
            var stale = brokers.othersThan(readings.leader()).get(0);
            brokers.kill(stale);
            ledger.write(5, "Two of three nodes are a majority.");
            brokers.killAll();

            brokers.note("broker " + stale + " has missed five readings; it starts first, and asks for votes");
            brokers.launch(stale);
            brokers.observeFor(Duration.ofSeconds(4));
            brokers.launch(brokers.othersThan(stale).get(0));
            new Quorum(brokers, caller)
                .awaitAgreement("Two of three nodes can elect a leader, although one of them must not win.");
            brokers.startAll();

            ledger.write(1, "All three nodes run again.");
            ledger.verify("A node refuses its vote to a candidate whose journal is older: by its last term, then by its length.");
        }
    }

    @Test
    @DisplayName("replaces the entries that it had as a leader, and that were never committed")
    void diverged(Brokers brokers, Caller caller) {
        var readings = Topic.create(brokers, caller, "readings", 1);
        var ledger = new Ledger(brokers, "readings", 1);
        var old = killLeaderWithEntryOfItsOwn(brokers, caller, readings, ledger);

        brokers.start(brokers.othersThan(old));
        new Quorum(brokers, caller).awaitAgreement("Two of three nodes are a majority.");
        ledger.trySend(5);

        for (int attempt = 1; attempt <= ATTEMPTS; attempt++) {
            brokers.startAll();
            ledger.awaitAll("All three nodes run again.");
            readFrom(old, brokers, ledger);
            if (readings.leader() == old) {
                return;                         // otherwise, a busy computer has caused one more election
            }
        }
    }

    /** Makes this node the leader, and compares its records with those that were acknowledged. */
    private static void readFrom(int old, Brokers brokers, Ledger ledger) {
        var others = brokers.othersThan(old);
        var why = "Where an entry of the leader has another term than its own, a follower removes its own, and all after it.";
        brokers.kill(others.get(0));
        ledger.write(5, "The old leader is needed for a majority now. " + why);
        brokers.kill(others.get(1));
        brokers.start(List.of(others.get(0)));
        brokers.note("only the old leader has all readings, so it must lead again");
        ledger.write(1, "Two of three nodes are a majority.");
        ledger.verify(why);
    }

    /**
     * Kills the followers, writes to the leader, kills it, and returns its id. A leader that notices early that it is alone
     * stores nothing. That is correct, but proves nothing here, so it gets a few tries.
     */
    private static int killLeaderWithEntryOfItsOwn(Brokers brokers, Caller caller, Topic readings, Ledger ledger) {
        for (int attempt = 1; true; attempt++) {
            ledger.write(5, "All three nodes run.");
            var leader = readings.leader();
            var value = "never committed " + attempt;
            brokers.othersThan(leader).forEach(brokers::kill);
            caller.send(leader, Requests.produce("readings", 0, Requests.batch(value)));
            if (brokers.happensWithin(Duration.ofSeconds(2), () -> DataFiles.contain(value, brokers.data(leader)))
                    || attempt == ATTEMPTS) {
                brokers.kill(leader);
                return leader;
            }
            brokers.startAll();
        }
    }
}

package ownbroker.checks.lab37;

import brokerfromscratch.testkit.check.Moment;
import brokerfromscratch.testkit.outside.Brokers;
import brokerfromscratch.testkit.outside.Caller;
import brokerfromscratch.testkit.outside.Ledger;
import brokerfromscratch.testkit.outside.OnBrokers;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import ownbroker.checks.Topic;

@Moment
@OnBrokers(value = 3, needsSteadyLeader = true)
@DisplayName("Lab 37, the moment")
class FollowersComeAndGoCheck {
    @Test
    @DisplayName("an unmodified producer writes while one follower after the other is killed")
    void nothingLost(Brokers brokers, Caller caller) {
        var readings = Topic.create(brokers, caller, "readings", 1);
        var ledger = new Ledger(brokers, "readings", 1);
        ledger.flow();
        ledger.awaitProgress("All three nodes run.");
        for (var follower : brokers.othersThan(readings.leader())) {
            System.out.println("A follower is killed after " + ledger.acknowledged().size() + " acknowledged readings.");
            brokers.kill(follower);
            ledger.awaitProgress("The leader and one follower are a majority. One that was away must catch up first.");
            brokers.startAll();
            readings.awaitAt(follower, "A follower that returns catches up.");
        }

        ledger.verify("A record is acknowledged when a majority has it.");

        System.out.println(ledger.acknowledged().size() + " readings were acknowledged. None is lost, and none is there twice.");
    }
}

package ownbroker.checks.lab37;

import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.outside.Brokers;
import brokerfromscratch.testkit.outside.Caller;
import brokerfromscratch.testkit.outside.OnBrokers;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import ownbroker.checks.Requests;
import ownbroker.checks.Topic;

@Step(1)
@OnBrokers(value = 3, needsSteadyLeader = true)
@DisplayName("Lab 37, step 1: A cluster in which a topic is created")
class CopyCheck {
    @Test
    @DisplayName("has it on each node, even on one that was away")
    void everywhere(Brokers brokers, Caller caller) {
        var readings = Topic.create(brokers, caller, "readings", 1);
        var away = brokers.othersThan(readings.leader()).get(0);
        brokers.kill(away);
        var alarms = Requests.createTopic("alarms", 1);
        alarms.topics().forEach(topic -> topic.setReplicationFactor((short) 2));
        Topic.createInCluster(caller, alarms, "Two of three nodes are a majority, so the leader does not wait for the third.");

        brokers.startAll();

        readings.awaitAt(away,
            "A follower that has started applies its entries again when the leader says that they are committed.");
        new Topic(brokers, caller, "alarms").awaitAt(away, "The leader sends a follower the entries that it has missed.");
    }
}

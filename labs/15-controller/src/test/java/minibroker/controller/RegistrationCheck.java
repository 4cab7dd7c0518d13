package minibroker.controller;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.random.RandomCalls;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import minibroker.metadata.Endpoint;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataRecord;
import minibroker.metadata.MetadataRecord.BrokerRegistrationChangeRecord;
import minibroker.metadata.MetadataRecord.PartitionRecord;
import minibroker.metadata.MetadataRecord.RegisterBrokerRecord;
import minibroker.metadata.MetadataRecord.TopicRecord;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(3)
@DisplayName("Let a broker come back")
class RegistrationCheck {
    private static final long EPOCH = 5_000_000_000L;
    private static final Map<String, Endpoint> ENDPOINTS = Map.of("PLAINTEXT", new Endpoint("new-address", 9092));

    /** Broker 1 is available, and brokers 2 and 3 are fenced. */
    private MetadataImage image = MetadataImage.of(List.of(new RegisterBrokerRecord(1, EPOCH + 7, Map.of(), null),
        new RegisterBrokerRecord(2, EPOCH, Map.of(), null), new BrokerRegistrationChangeRecord(2, EPOCH, true),
        new RegisterBrokerRecord(3, 0, Map.of(), null), new BrokerRegistrationChangeRecord(3, 0, true)));

    @Test
    @DisplayName("a broker that joins is available, in a higher broker epoch")
    @Must("join")
    void newEpoch() {
        for (int id : List.of(2, 1, 3)) {
            var before = image.broker(id).orElseThrow();
            commit(registration(id).join(ENDPOINTS, "north"));
            var after = image.broker(id).orElseThrow();
            var who = "broker " + id + (before.fenced() ? ", which was fenced" : ", which was not fenced");
            expect("the broker epoch after join() of " + who, after.epoch()).toSatisfy(after.epoch() > before.epoch(),
                "more than " + before.epoch(), "With the old epoch, a late request from before would count as a new one.");
            expect("whether it is fenced, its endpoints and its rack", after.fenced() + " " + after.endpoints() + " "
                + after.rack()).toBe("false " + ENDPOINTS + " north", "Use the parameters: a broker can have a new address.");
        }
    }

    @Test
    @DisplayName("a new broker can join")
    @Must("join")
    void firstTime() {
        commit(registration(9).join(ENDPOINTS, null));
        expect("the broker epoch of broker 9, which has never registered before", image.broker(9).map(broker -> broker.epoch()))
            .toBe(Optional.of(0L), "The first broker epoch is 0.");
    }

    @Test
    @DisplayName("a broker that returns leads only the partitions that have waited for it")
    @Must("return")
    void waitingPartitions() {
        topic("waiting", List.of(2, 3), List.of(2), LeaderElection.NOBODY);
        topic("moved", List.of(2, 1), List.of(1), 1);
        topic("careful", List.of(2, 3), List.of(3), LeaderElection.NOBODY);
        topic("unclean", List.of(2, 3), List.of(3), LeaderElection.NOBODY);
        commit(registration(2).join(ENDPOINTS, null));
        expectPartition("waiting", 2, List.of(2), "Broker 2 has joined, and was the last in-sync replica. Run the elections.");
        expectPartition("moved", 1, List.of(1), "Broker 2 has joined, but lacks what broker 1 has stored in the meantime.");
        expectPartition("careful", LeaderElection.NOBODY, List.of(3), "uncleanAllowed is false for this topic.");
        expectPartition("unclean", 2, List.of(2), "uncleanAllowed is true for this topic, and broker 2 has joined.");
    }

    @Test
    @DisplayName("a broker that leaves is fenced, and others lead its partitions")
    @Must("leave")
    void leaves() {
        image = image.with(new RegisterBrokerRecord(3, 1, Map.of(), null));
        topic("led", List.of(1, 3), List.of(1, 3), 1);
        topic("followed", List.of(3, 1), List.of(3, 1), 3);
        topic("careful", List.of(1, 3), List.of(1), 1);
        topic("unclean", List.of(1, 3), List.of(1), 1);
        commit(registration(1).leave());
        expect("whether broker 1 is fenced after leave()", image.broker(1).filter(broker -> broker.fenced()).isPresent())
            .toBe(true, "A record that fences a broker has an effect only if it names the current broker epoch.");
        expectPartition("led", 3, List.of(3), "Broker 1 has left. It may join again before the controller looks, and would "
            + "still lead then. So the elections belong in the same list.");
        expectPartition("followed", 3, List.of(3), "Broker 1 has left, so it is no longer in sync.");
        expectPartition("careful", LeaderElection.NOBODY, List.of(1), "uncleanAllowed is false for this topic.");
        expectPartition("unclean", 3, List.of(3), "uncleanAllowed is true for this topic, and broker 1 has left.");
    }

    @Test
    @DisplayName("a broker that is fenced or new has nothing to leave")
    @Must("nothing")
    void nothingToLeave() {
        expect("leave() of broker 2, which is fenced", registration(2).leave()).toBe(List.of(), "It has left already.");
        expect("leave() of broker 9, which has never registered", registration(9).leave())
            .toBe(List.of(), "Each process calls leave() when it starts, also the very first one.");
    }

    private BrokerRegistration registration(int broker) {
        return new BrokerRegistration(broker, image, "unclean"::equals);
    }

    private void topic(String name, List<Integer> replicas, List<Integer> isr, int leader) {
        var id = new Uuid(1, image.topics().size());
        commit(List.of(new TopicRecord(name, id), new PartitionRecord(id, 0, replicas, isr, leader, 3, 3)));
    }

    private void commit(List<MetadataRecord> records) {
        records.forEach(record -> image = image.with(record));
    }

    private void expectPartition(String topic, int leader, List<Integer> isr, String suspicion) {
        var now = image.topic(topic).orElseThrow().partitions().get(0);
        expect("the partition of the topic \"" + topic + "\", with the replicas " + now.replicas(),
            "leader " + now.leader() + ", isr " + now.isr()).toBe("leader " + leader + ", isr " + isr, suspicion);
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.compare(RegistrationCalls.class, 40);
    }
}

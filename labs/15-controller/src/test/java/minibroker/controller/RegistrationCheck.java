package minibroker.controller;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.check.Expect;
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
@DisplayName("Step 3: Let a broker come back")
class RegistrationCheck {
    private static final long EPOCH = 5_000_000_000L;
    private static final Map<String, Endpoint> ENDPOINTS = Map.of("PLAINTEXT", new Endpoint("new-address", 9092));

    /** Broker 1 is available, and brokers 2 and 3 are fenced. */
    private MetadataImage image = MetadataImage.of(List.of(new RegisterBrokerRecord(1, EPOCH + 7, Map.of(), null),
        new RegisterBrokerRecord(2, EPOCH, Map.of(), null), new BrokerRegistrationChangeRecord(2, EPOCH, true),
        new RegisterBrokerRecord(3, 0, Map.of(), null), new BrokerRegistrationChangeRecord(3, 0, true)));
    private MetadataImage beforeCommit;

    @Test
    @DisplayName("a broker that joins is available, in a higher broker epoch")
    @Must("join")
    void newEpoch() {
        for (int id : List.of(2, 1, 3)) {
            var before = image.broker(id).orElseThrow();
            commit(registration(id).join(ENDPOINTS, "north"));
            var after = image.broker(id).orElseThrow();
            var who = "broker " + id + (before.fenced() ? ", which was fenced" : ", which was not fenced");
            expect("the broker epoch after join() of " + who, after.epoch())
                .ifSo(before.fenced() && !after.fenced() && after.epoch() == before.epoch(),
                    "the broker registers with its old epoch.")
                .toSatisfy(after.epoch() > before.epoch(), "more than " + before.epoch(),
                    "Only a higher epoch tells a new request from a late one from the previous process.");
            expect("whether the broker is fenced after join() of " + who, after.fenced())
                .toBe(false, "A broker that has joined is available.");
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
    @DisplayName("a broker joins with the given endpoints and rack")
    @Must("join")
    void newAddress() {
        for (int id : List.of(9, 2, 1)) {
            commit(registration(id).join(ENDPOINTS, "north"));
            expect("the endpoints and the rack of broker " + id, image.broker(id).map(now -> now.endpoints() + " " + now.rack()))
                .toBe(Optional.of(ENDPOINTS + " north"), "These were the arguments of join(). Broker 9 is new, and the brokers "
                    + "1 and 2 had other endpoints before.");
        }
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
        var call = "join() of broker 2, while 1 is available and 3 is fenced";
        partition("waiting", call).toBe(state(2, List.of(2)), "Broker 2 was the last in-sync replica.");
        partition("moved", call).toBe(state(1, List.of(1)), "Broker 2 lacks what broker 1 has stored in the meantime.");
        partition("careful", call).toBe(state(LeaderElection.NOBODY, List.of(3)), "uncleanAllowed is false for this topic.");
        partition("unclean", call).toBe(state(2, List.of(2)), "uncleanAllowed is true for this topic.");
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
            .toBe(true, "Broker 1 was available, in the broker epoch " + (EPOCH + 7) + ".");
        var call = "leave() of broker 1, while 3 is available";
        partition("led", call).ifGot(state(1, List.of(1, 3)), "the list has no elections that follow from the fencing.")
            .toBe(state(3, List.of(3)), "Broker 1 has left. It may join again before the controller looks, so the elections "
                + "belong in the same list.");
        partition("followed", call).toBe(state(3, List.of(3)), "Broker 1 has left, so it is no longer in sync.");
        partition("careful", call).toBe(state(LeaderElection.NOBODY, List.of(1)), "uncleanAllowed is false for this topic.");
        partition("unclean", call).toBe(state(3, List.of(3)), "uncleanAllowed is true for this topic.");
    }

    @Test
    @DisplayName("a broker that is fenced or new has nothing to leave")
    @Must("nothing")
    void nothingToLeave() {
        expect("leave() of broker 2, which is fenced", registration(2).leave()).toBe(List.of(), "It has left already.");
        expect("leave() of broker 9, which has never registered", registration(9).leave())
            .toBe(List.of(), "Each process calls leave() when it starts, even the very first one.");
    }

    private BrokerRegistration registration(int broker) {
        return new BrokerRegistration(broker, image, "unclean"::equals);
    }

    private void topic(String name, List<Integer> replicas, List<Integer> isr, int leader) {
        var id = new Uuid(1, image.topics().size());
        commit(List.of(new TopicRecord(name, id), new PartitionRecord(id, 0, replicas, isr, leader, 3, 3)));
    }

    private void commit(List<MetadataRecord> records) {
        beforeCommit = image;
        records.forEach(record -> image = image.with(record));
    }

    private Expect<String> partition(String topic, String call) {
        var before = beforeCommit.topic(topic).orElseThrow().partitions().get(0);
        var now = image.topic(topic).orElseThrow().partitions().get(0);
        return expect("the partition of the topic \"%s\" after %s. Before, it had replicas %s, %s"
            .formatted(topic, call, before.replicas(), state(before.leader(), before.isr())), state(now.leader(), now.isr()));
    }

    private static String state(int leader, List<Integer> isr) {
        return "leader " + leader + ", isr " + isr;
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.compare(RegistrationCalls.class, 40);
    }
}

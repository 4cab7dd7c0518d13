package minibroker.assignment;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.random.RandomCalls;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(3)
@DisplayName("Give a partition away in two rebalances")
class HandoverCheck {
    private static final Member M1 = Member.of("m1", "readings").owning(readings(0, 1, 2));
    private static final Member M2 = Member.of("m2", "readings").owning(readings(3, 4, 5));
    private static final Member M3 = Member.of("m3", "readings");

    private static List<TopicPartition> readings(Integer... partitions) {
        return Arrays.stream(partitions).map(number -> new TopicPartition("readings", number)).toList();
    }

    @Test
    @DisplayName("a new reader waits until the old one has given up the partition")
    @Must("hand-wait")
    void waits() {
        var wanted = Map.of("m1", readings(0, 1), "m2", readings(3, 4), "m3", readings(2, 5));
        expect("the partitions of m3", Handover.safeNow(wanted, List.of(M1, M2, M3)).get("m3")).toBe(List.of(),
            "m1 still reads partition 2, and m2 still reads partition 5. If m3 begins now, both have two readers.");
    }

    @Test
    @DisplayName("the old reader gives the partition up")
    @Must("hand-give-up")
    void givesUp() {
        var wanted = Map.of("m1", readings(0, 1), "m2", readings(3, 4), "m3", readings(2, 5));
        var safe = Handover.safeNow(wanted, List.of(M1, M2, M3));
        expect("the partitions of m1", safe.get("m1")).toBe(readings(0, 1),
            "Partition 2 is for m3. As long as it is in the list of m1, m1 keeps it, and m3 waits for ever.");
        expect("the partitions of m2", safe.get("m2")).toBe(readings(3, 4), "m2 keeps 3 and 4, and gives up 5.");
    }

    @Test
    @DisplayName("a partition that nobody owns is given immediately")
    @Must("hand-free")
    void givesFree() {
        var wanted = Map.of("m1", readings(0, 1, 2), "m3", readings(3, 4, 5));
        expect("the partitions of m3", Handover.safeNow(wanted, List.of(M1, M3)).get("m3")).toBe(readings(3, 4, 5),
            "m2 has left, so nobody gives these partitions up, and no second rebalance comes. If m3 does not get them now, "
                + "nobody reads them.");
    }

    @Test
    @DisplayName("after the last rebalance, each partition has one reader")
    @Must("hand-free")
    void completeGroup() {
        var group = new CooperativeGroup(Map.of("readings", 6));
        group.join(M1);
        group.join(M2);
        group.join(M3);
        group.rebalance();
        group.rebalance();
        group.leave("m1");
        var readers = Table.readers(group.rebalance(), "readings", 6);
        expect("the readers after m3 has joined and m1 has left", readers).toSatisfy(
            readers.stream().allMatch(List.of("m2", "m3")::contains), "m2 or m3 for each partition",
            "Two rebalances after m3 has joined, nobody waits any more. m1 owns nothing after it has left.");
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.compare(HandoverCalls.class, 100);
    }
}

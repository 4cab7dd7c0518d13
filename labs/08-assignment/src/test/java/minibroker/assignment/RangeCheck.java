package minibroker.assignment;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.random.RandomCalls;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(1)
@DisplayName("Divide partitions into ranges")
class RangeCheck {
    private static final Member M1 = Member.of("m1", "readings", "positions");
    private static final Member M2 = Member.of("m2", "readings", "positions");
    private static final Member M3 = Member.of("m3", "readings", "positions");

    private static List<String> readers(int partitions, Member... members) {
        return Table.readers(RangeAssignment.assign(Map.of("readings", partitions), List.of(members)), "readings", partitions);
    }

    @Test
    @DisplayName("each partition has exactly one reader")
    @Must("range-all")
    void all() {
        var readers = readers(8, M1, M2, M3);
        expect("the readers of 8 partitions", readers).toSatisfy(readers.stream().allMatch(List.of("m1", "m2", "m3")::contains),
            "m1, m2 or m3 for each partition", readers.contains(Table.NOBODY)
                ? "8 divided by 3 is 2, and 2 partitions are left. If nobody reads them, their alarms are never sent."
                : "If two members read a partition, each alarm is sent twice.");
    }

    @Test
    @DisplayName("a topic is divided among the members that subscribe to it")
    @Must("range-all")
    void subscribers() {
        var members = List.of(M1, Member.of("m2", "readings"), M3);
        var assignment = RangeAssignment.assign(Map.of("readings", 6, "positions", 4), members);
        var readers = Table.readers(assignment, "positions", 4);
        expect("the readers of positions", readers).toSatisfy(readers.stream().allMatch(List.of("m1", "m3")::contains),
            "m1 or m3 for each partition",
            "m2 subscribes to readings only. Divide the partitions of a topic by the number of members that subscribe to it.");
    }

    @Test
    @DisplayName("each member has consecutive partitions, and the first members have one more")
    @Must("range-fair")
    void ranges() {
        expect("the readers of 8 partitions", readers(8, M1, M2, M3)).toBe(
            List.of("m1", "m1", "m1", "m2", "m2", "m2", "m3", "m3"),
            "8 divided by 3 is 2, and 2 are left. So the first two members have 3 each.");
    }

    @Test
    @DisplayName("nobody is idle while another member has two partitions")
    @Must("range-fair")
    void sixForFive() {
        var members = IntStream.rangeClosed(1, 5).mapToObj(i -> Member.of("m" + i, "readings")).toArray(Member[]::new);
        expect("the readers of 6 partitions", readers(6, members)).toBe(List.of("m1", "m1", "m2", "m3", "m4", "m5"),
            "If you round 6 / 5 up, the first members have two partitions each, and nothing is left for the last ones.");
    }

    @Test
    @DisplayName("the order of the list does not matter")
    @Must("range-order")
    void anyOrder() {
        expect("the readers, if the list is m3, m1, m2", readers(6, M3, M1, M2))
            .ifGot(List.of("m3", "m3", "m1", "m1", "m2", "m2"), "you follow the order of the list. Use the order of the ids.")
            .toBe(List.of("m1", "m1", "m2", "m2", "m3", "m3"),
            "The list has another order in each rebalance. Use the order of the ids, or partitions change their readers for no "
                + "reason.");
    }

    @Test
    @DisplayName("the same member reads partition 3 of both topics")
    @Must("range-order")
    void together() {
        var assignment = RangeAssignment.assign(Map.of("readings", 5, "positions", 5), List.of(M1, M2, M3));
        expect("the readers of positions", Table.readers(assignment, "positions", 5)).toBe(
            Table.readers(assignment, "readings", 5),
            "Begin with the first member for each topic. Otherwise, one monitor reads the temperatures of a container, and "
                + "another one its positions.");
    }

    @Test
    @DisplayName("a member without partitions has an empty list")
    @Must("range-empty")
    void moreMembers() {
        var assignment = RangeAssignment.assign(Map.of("readings", 2), List.of(M1, M2, M3));
        expect("the partitions of m3", assignment.get("m3")).toBe(List.of(),
            "2 partitions are not enough for 3 members. m3 needs a list all the same: without one, its consumer throws an "
                + "exception.");
    }

    @Test
    @DisplayName("without a topic, all lists are empty")
    @Must("range-empty")
    void noTopic() {
        var assignment = RangeAssignment.assign(Map.of(), List.of(M1, M2));
        expect("the members that have a list", new TreeSet<>(assignment.keySet())).toBe(new TreeSet<>(List.of("m1", "m2")),
            "Consumers can start before their topic exists. They need a list, too.");
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.compare(RangeCalls.class, 100);
    }
}

package minibroker.assignment;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Review;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.random.RandomCalls;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(2)
@DisplayName("Move few partitions")
class StickyCheck {
    private static Member member(String id, Integer... owned) {
        return Member.of(id, "readings")
            .owning(Arrays.stream(owned).map(number -> new TopicPartition("readings", number)).toList());
    }

    private static List<String> readers(int partitions, Member... members) {
        return Table.readers(StickyAssignment.assign(Map.of("readings", partitions), List.of(members)), "readings", partitions);
    }

    /** Returns how many partitions each member has. */
    private static Map<String, Integer> counts(Map<String, List<TopicPartition>> assignment) {
        return assignment.entrySet().stream()
            .collect(Collectors.toMap(Map.Entry::getKey, entry -> entry.getValue().size(), (one, other) -> one, TreeMap::new));
    }

    private static Map<String, Integer> counts(int partitions, Member... members) {
        return counts(StickyAssignment.assign(Map.of("readings", partitions), List.of(members)));
    }

    private static long moved(List<String> readers, String... before) {
        return IntStream.range(0, before.length).filter(i -> !readers.get(i).equals(before[i])).count();
    }

    @Test
    @DisplayName("nothing changes if the division is fair")
    @Must("sticky-keep")
    void keepsAll() {
        expect("the readers of 7 partitions", readers(7, member("m1", 5, 4, 6), member("m2", 0, 1), member("m3", 2, 3)))
            .toBe(List.of("m2", "m2", "m3", "m3", "m1", "m1", "m1"),
                "This was fair before: 3, 2 and 2 partitions. Begin with the partitions that each member owns.");
    }

    @Test
    @DisplayName("a new member gets two partitions of six, and the other four keep their readers")
    @Must("sticky-keep")
    void movesTwo() {
        var readers = readers(6, member("m1", 0, 1, 2), member("m2", 3, 4, 5), member("m3"));
        expect("the readers of 6 partitions", readers).toSatisfy(moved(readers, "m1", "m1", "m1", "m2", "m2", "m2") <= 2,
            "at most 2 that are new", "Only partitions that m3 gets need another reader. m1 and m2 exchange nothing.");
    }

    @Test
    @DisplayName("partitions without a reader go to the members with the fewest")
    @Must("sticky-free")
    void givesFree() {
        expect("the number of partitions of each member", counts(8, member("m1", 0, 1, 2), member("m3", 6)))
            .toBe(new TreeMap<>(Map.of("m1", 4, "m3", 4)),
                "m2 has left, and nobody reads its partitions. Give each of them to the member that has the fewest now.");
    }

    @Test
    @DisplayName("only a member that subscribes to a topic gets its partitions")
    @Must("sticky-free")
    void subscribers() {
        var assignment = StickyAssignment.assign(Map.of("readings", 2, "positions", 3),
            List.of(Member.of("m1", "readings"), Member.of("m2", "readings", "positions")));
        expect("the readers of positions", Table.readers(assignment, "positions", 3)).toBe(List.of("m2", "m2", "m2"),
            "m1 has fewer partitions, but it does not subscribe to positions. withFewest(topic) looks at this.");
    }

    @Test
    @DisplayName("a new member gets its share")
    @Must("sticky-fair")
    void takesAway() {
        var counts = counts(9, member("m1", 0, 1, 2, 3, 4), member("m2", 5, 6, 7, 8), member("m3"));
        expect("the number of partitions of each member", counts).toBe(new TreeMap<>(Map.of("m1", 3, "m2", 3, "m3", 3)),
            "All partitions have a reader, but m3 has nothing to do. Take partitions away from the members that have the most.");
    }

    @Test
    @DisplayName("a difference of one partition is fair")
    @Must("sticky-fair")
    void differenceOfOne() {
        var counts = counts(5, member("m1", 0, 1, 2, 3, 4), member("m2"), member("m3"), member("m4"));
        expect("the numbers of partitions", counts.values().stream().sorted().toList()).toBe(List.of(1, 1, 1, 2),
            "5 partitions cannot be equal for 4 members. Stop when nobody has two more than another one.");
    }

    @Test
    @DisplayName("a member that reads another topic only does not count")
    @Must("sticky-fair")
    void otherTopic() {
        var counts = counts(StickyAssignment.assign(Map.of("readings", 4, "positions", 1),
            List.of(member("m1", 0, 1, 2, 3), Member.of("m2", "positions"), Member.of("m3", "readings", "positions"))));
        expect("the number of partitions of each member", counts).toBe(new TreeMap<>(Map.of("m1", 2, "m2", 1, "m3", 2)),
            "m2 cannot take readings from m1, but m3 can. Compare the reader of a partition with a member that can take it.");
    }

    @Test
    @DisplayName("a move can make another one necessary")
    @Must("sticky-fair")
    void looksAgain() {
        var positions = IntStream.range(0, 4).mapToObj(number -> new TopicPartition("positions", number)).toList();
        var m2 = new Member("m2", List.of("readings", "positions"), member("m2", 0, 1, 2, 3).owned());
        var counts = counts(StickyAssignment.assign(Map.of("readings", 4, "positions", 4),
            List.of(Member.of("m1", "positions").owning(positions), m2, member("m3"))));
        expect("the number of partitions of each member", counts).toSatisfy(counts.get("m1") - counts.get("m2") < 2,
            "m1 has at most one partition more than m2",
            "m2 has given partitions to m3, so now it can take one from m1. Look at all partitions again after a move, until "
                + "there is nothing to move.");
    }

    @Test
    @DisplayName("without a topic, all lists are empty")
    @Must("sticky-fair")
    void noTopic() {
        expect("the assignment", StickyAssignment.assign(Map.of(), List.of(member("m1"), member("m2"))))
            .toBe(Map.of("m1", List.of(), "m2", List.of()),
                "Consumers can start before their topic exists. They need a list, too.");
    }

    @Test
    @DisplayName("no more partitions move than necessary")
    @Review
    void movesNoMore() {
        var readers = readers(8, member("m1", 0, 1, 2), member("m2", 3, 4, 5, 6, 7), member("m3"));
        expect("the readers of 8 partitions", readers).toSatisfy(
            moved(readers, "m1", "m1", "m1", "m2", "m2", "m2", "m2", "m2") <= 2, "at most 2 that are new",
            "m2 has 5 partitions, and two of them are enough for m3. Begin with the largest difference, and look again after "
                + "each move.");
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.check(StickyCalls.class, 200);
    }
}

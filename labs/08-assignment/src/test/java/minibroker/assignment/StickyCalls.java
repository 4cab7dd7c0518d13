package minibroker.assignment;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.random.From;
import brokerfromscratch.testkit.random.OneOf;
import brokerfromscratch.testkit.random.UpTo;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/** The random calls of step 2. Many assignments are right, so each rebalance is compared with the rules on the page. */
public final class StickyCalls {
    private final Map<String, Member> members = new LinkedHashMap<>();
    private int readings;
    private final int positions;

    public StickyCalls(@From(1) @UpTo(14) int readings, @From(1) @UpTo(6) int positions) {
        this.readings = readings;
        this.positions = positions;
    }

    public void join(@From(1) @UpTo(5) int member,
            @OneOf({"readings", "readings positions", "positions", "deleted"}) String topics) {
        members.putIfAbsent("m" + member, Member.of("m" + member, topics.split(" ")));
    }

    /** The topic readings gets one more partition, up to 20. */
    public void grow() {
        readings = Math.min(20, readings + 1);
    }

    public void leave(@From(1) @UpTo(5) int member) {
        members.remove("m" + member);
    }

    /** Afterwards, the members own what they were given. */
    public Map<String, List<String>> rebalance() {
        var before = List.copyOf(members.values());
        if (before.isEmpty()) {
            return Map.of();
        }
        var assignment = assignByTheRules(RangeCalls.counts(readings, positions, before), before);
        members.replaceAll((id, member) -> member.owning(assignment.get(id)));
        return RangeCalls.sorted(assignment);
    }

    /** Calls the learner's code, and fails unless its result is complete, fair and sticky. */
    static Map<String, List<TopicPartition>> assignByTheRules(Map<String, Integer> counts, List<Member> before) {
        var assignment = StickyAssignment.assign(counts, before);
        var result = expect("the assignment of " + new TreeMap<>(counts) + " to" + before.stream().map(member ->
            "\n  " + member.id() + ", which subscribes to " + member.topics() + " and owns " + member.owned())
            .collect(Collectors.joining()), RangeCalls.sorted(assignment));
        result.toSatisfy(assignment.keySet().equals(before.stream().map(Member::id).collect(Collectors.toSet())),
            "a list for each member", "");
        var after = before.stream().map(member -> member.owning(assignment.get(member.id()))).toList();
        counts.forEach((topic, count) -> result.toSatisfy(
            after.stream().filter(member -> member.subscribesTo(topic)).map(Member::id).toList()
                .containsAll(Table.readers(assignment, topic, count)),
            "one reader for each partition of " + topic + ", which subscribes to it", ""));
        result.toSatisfy(isFair(after), "no member has two more partitions than another one that could take one of them", "");
        for (var member : mustKeepAll(before, size(after))) {
            result.toSatisfy(assignment.get(member.id()).containsAll(member.owned()), member.id() + " keeps what it owns",
                "The division can be fair without taking a partition from " + member.id() + ".");
        }
        return assignment;
    }

    /** Returns members from which no right answer takes a partition, whichever moves it prefers. */
    private static List<Member> mustKeepAll(List<Member> group, int partitions) {
        if (isFair(group) && size(group) == partitions) {
            return group;
        }
        var readTheSame = group.stream().map(Member::topics).distinct().count() == 1;
        return group.stream().filter(member -> readTheSame && member.owned().size() <= level(group, partitions) + 1).toList();
    }

    /** Returns the fewest partitions that a member has, if each free one goes to the member with the fewest. */
    private static int level(List<Member> group, int partitions) {
        var sizes = new PriorityQueue<>(group.stream().map(member -> member.owned().size()).toList());
        for (int free = partitions - size(group); free > 0; free--) {
            sizes.add(sizes.remove() + 1);
        }
        return sizes.element();
    }

    private static int size(List<Member> group) {
        return group.stream().mapToInt(member -> member.owned().size()).sum();
    }

    private static boolean isFair(List<Member> group) {
        return group.stream().noneMatch(rich -> group.stream().anyMatch(poor -> rich.owned().size() >= poor.owned().size() + 2
            && rich.owned().stream().anyMatch(partition -> poor.subscribesTo(partition.topic()))));
    }
}

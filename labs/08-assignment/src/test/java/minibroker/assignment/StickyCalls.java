package minibroker.assignment;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.random.From;
import brokerfromscratch.testkit.random.OneOf;
import brokerfromscratch.testkit.random.UpTo;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The random calls of step 2. Many assignments are right, so each rebalance is compared with the rules on the page. */
public final class StickyCalls {
    private final Map<String, Member> members = new LinkedHashMap<>();
    private final int readings;
    private final int positions;

    public StickyCalls(@From(1) @UpTo(14) int readings, @From(1) @UpTo(6) int positions) {
        this.readings = readings;
        this.positions = positions;
    }

    public void join(@From(1) @UpTo(5) int member, @OneOf({"readings", "readings positions", "positions"}) String topics) {
        members.putIfAbsent("m" + member, Member.of("m" + member, topics.split(" ")));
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
        var counts = RangeCalls.counts(readings, positions, before);
        var assignment = StickyAssignment.assign(counts, before);
        var shown = RangeCalls.sorted(assignment);
        expect("the members that have a list", assignment.keySet()).toBe(members.keySet());
        members.replaceAll((id, member) -> member.owning(assignment.get(id)));
        var after = List.copyOf(members.values());
        counts.forEach((topic, count) -> Table.readers(assignment, topic, count).forEach(reader -> expect("the assignment", shown)
            .toSatisfy(members.containsKey(reader) && members.get(reader).subscribesTo(topic),
                "one reader for each partition of " + topic + ", which subscribes to it", "")));
        expect("the assignment", shown).toSatisfy(isFair(after),
            "no member has two partitions more than another one that could take one of them", "");
        if (isFair(before) && size(before) == size(after)) {
            expect("the assignment, which was fair before", shown).toBe(RangeCalls.sorted(
                before.stream().collect(Collectors.toMap(Member::id, Member::owned))));
        }
        return shown;
    }

    private static int size(List<Member> group) {
        return group.stream().mapToInt(member -> member.owned().size()).sum();
    }

    private static boolean isFair(List<Member> group) {
        return group.stream().noneMatch(rich -> group.stream().anyMatch(poor -> rich.owned().size() >= poor.owned().size() + 2
            && rich.owned().stream().anyMatch(partition -> poor.subscribesTo(partition.topic()))));
    }
}

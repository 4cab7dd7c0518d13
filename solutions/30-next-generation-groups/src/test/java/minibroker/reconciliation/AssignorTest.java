package minibroker.reconciliation;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("An assignor")
class AssignorTest {
    private static final Uuid READINGS = new Uuid(1, 1);
    private static final Uuid ALARMS = new Uuid(2, 2);

    private Map<String, Set<Partition>> targets = Map.of();

    @Test
    @DisplayName("uniform moves partitions only to a new member, and leaves the shares even")
    void uniformIsStickyAndEven() {
        var members = new TreeMap<String, Map<Uuid, Integer>>();
        for (int i = 0; i < 40; i++) {
            var before = targets;
            members.put("m" + i * 7 % 40, Map.of(READINGS, 23, ALARMS, 9));
            assign(Assignor.UNIFORM, members);

            before.forEach((member, share) -> assertThat(share).containsAll(targets.get(member)));
            assertThat(targets.values().stream().flatMap(Set::stream)).hasSize(32).doesNotHaveDuplicates();
            assertThat(targets.values()).allMatch(share -> share.size() - 32 / members.size() <= 1)
                    .allMatch(share -> share.size() >= 32 / members.size());
        }
    }

    @Test
    @DisplayName("uniform gives a member only its own topics, and evens out with the topics that are shared")
    void uniformFollowsSubscriptions() {
        assign(Assignor.UNIFORM, Map.of("a", Map.of(READINGS, 6, ALARMS, 2), "b", Map.of(READINGS, 6, ALARMS, 2)));
        assign(Assignor.UNIFORM, Map.of("a", Map.of(READINGS, 6, ALARMS, 2), "b", Map.of(READINGS, 6), "c", Map.of()));

        assertThat(targets.get("a")).hasSize(4).contains(new Partition(ALARMS, 0), new Partition(ALARMS, 1));
        assertThat(targets.get("b")).hasSize(4);
        assertThat(targets.get("c")).isEmpty();
    }

    @Test
    @DisplayName("range gives a member the same numbers of each topic")
    void rangeKeepsTopicsTogether() {
        assign(Assignor.RANGE, Map.of("b", Map.of(READINGS, 3, ALARMS, 3), "a", Map.of(READINGS, 3, ALARMS, 3)));

        assertThat(targets.get("a")).map(Partition::number).containsExactly(0, 1, 0, 1);
        assertThat(targets.get("b")).map(Partition::number).containsExactly(2, 2);
    }

    @Test
    @DisplayName("uniform does not compare all pairs of members if half of them cannot read a topic")
    void uniformScales() {
        assertThat(bytesToAssignHalves(1_000)).isLessThan(30 * bytesToAssignHalves(100));
    }

    @Test
    @DisplayName("assigns each partition once, whatever the subscriptions; uniform leaves no move that would even the shares")
    void followsAnySubscriptions() {
        var random = new Random(1);
        var members = new TreeMap<String, Map<Uuid, Integer>>();
        for (int round = 0; round < 200; round++) {
            members.put("m" + random.nextInt(12),
                    random.ints(2, 1, 5).distinct().boxed().collect(Collectors.toMap(i -> new Uuid(i, i), i -> i * i)));
            var total = members.values().stream().flatMap(each -> each.values().stream()).distinct().reduce(0, Integer::sum);
            for (var assignor : List.of(Assignor.RANGE, Assignor.UNIFORM)) {
                assign(assignor, members);
                assertThat(targets.values().stream().flatMap(Set::stream)).hasSize(total).doesNotHaveDuplicates();
                targets.forEach((id, share) -> assertThat(share).allMatch(each -> members.get(id).containsKey(each.topicId())));
            }
            members.forEach((id, topics) -> assertThat(targets.values()).noneMatch(other ->
                    other.size() > targets.get(id).size() + 1 && other.stream().anyMatch(p -> topics.containsKey(p.topicId()))));
        }
    }

    /** Allocated bytes stand for the work, because they do not depend on the load of the machine. */
    private long bytesToAssignHalves(int size) {
        var members = new TreeMap<String, Map<Uuid, Integer>>();
        IntStream.range(0, size).forEach(i -> members.put("m" + i, i % 2 == 0 ? Map.of(READINGS, 3 * size) : Map.of(ALARMS, 1)));
        assign(Assignor.UNIFORM, members);
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        var before = threads.getCurrentThreadAllocatedBytes();
        assign(Assignor.UNIFORM, members);
        return threads.getCurrentThreadAllocatedBytes() - before;
    }

    private void assign(Assignor assignor, Map<String, Map<Uuid, Integer>> topicsByMember) {
        targets = assignor.assign(topicsByMember.keySet().stream().map(member -> new Subscriber(member, null,
                new TreeMap<>(topicsByMember.get(member)), targets.getOrDefault(member, Set.of()))).toList());
    }
}

package minibroker.reconciliation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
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

    private void assign(Assignor assignor, Map<String, Map<Uuid, Integer>> topicsByMember) {
        targets = assignor.assign(topicsByMember.keySet().stream().map(member -> new Subscriber(member, null,
                new TreeMap<>(topicsByMember.get(member)), targets.getOrDefault(member, Set.of()))).toList());
    }
}

package minibroker;

import java.util.Collections;
import java.util.List;
import minibroker.group.Group;
import minibroker.group.GroupCoordinator;
import minibroker.metrics.Metrics;
import minibroker.reconciliation.ConsumerGroupCoordinator;

/** The metrics of the groups that this broker coordinates. Unlike Kafka's older metrics, they are named by their attributes. */
final class GroupMetrics {
    private static final String NAME = "kafka.server:type=group-coordinator-metrics";
    private static final List<String> STATES = List.of("Empty", "Assigning", "Reconciling", "Stable");

    private GroupMetrics() {}

    static void addTo(Metrics metrics, GroupCoordinator groups, ConsumerGroupCoordinator modern) {
        metrics.add(copy -> {
            copy.attribute(NAME + ",protocol=classic", "group-count", groups.all().size());
            var states = groups.groupIds().stream().flatMap(id -> groups.group(id).stream())
                    .filter(group -> group.type().equals("consumer")).map(Group::stateName).toList();
            copy.attribute(NAME + ",protocol=consumer", "group-count", states.size());
            STATES.forEach(state ->
                    copy.attribute(NAME + ",state=" + state, "consumer-group-count", Collections.frequency(states, state)));
            copy.attribute(NAME, "consumer-group-rebalance-count", modern.rebalances());
        });
    }
}

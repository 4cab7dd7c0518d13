package minibroker;

import java.util.Collections;
import java.util.List;
import minibroker.group.GroupCoordinator;
import minibroker.group.ModernGroup;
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
            copy.attribute(NAME + ",protocol=consumer", "group-count", groups.modern().size());
            var states = groups.modern().values().stream().map(ModernGroup::stateName).toList();
            STATES.forEach(state ->
                    copy.attribute(NAME + ",state=" + state, "consumer-group-count", Collections.frequency(states, state)));
            copy.attribute(NAME, "consumer-group-rebalance-count", modern.rebalances());
        });
    }
}

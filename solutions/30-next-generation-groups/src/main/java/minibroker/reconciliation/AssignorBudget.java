package minibroker.reconciliation;

import java.util.Set;
import java.util.concurrent.TimeUnit;
import minibroker.runtime.Clock;

/**
 * Limits how often a large group computes new targets. Each run of the assignor looks at all members and partitions, so it must
 * not run a thousand times when a thousand members join. Those that join meanwhile get their targets at their next heartbeat.
 *
 * <p>A small group never uses up its budget. Kafka lets every group wait for {@code group.consumer.assignment.interval.ms}.
 */
final class AssignorBudget {
    private static final int MEMBERS_AND_PARTITIONS_PER_SECOND = 5_000;

    private final Clock clock;
    private long beganNanos;
    private long used;

    AssignorBudget(Clock clock) {
        this.clock = clock;
        this.beganNanos = clock.nanos();
    }

    boolean allowsRun() {
        return used < MEMBERS_AND_PARTITIONS_PER_SECOND || isSecondOver();
    }

    /** Counts the run that has computed the targets of this group. */
    void count(ConsumerGroup assigned) {
        if (isSecondOver()) {
            beganNanos = clock.nanos();
            used = 0;
        }
        used += assigned.members().size() + assigned.targets().values().stream().mapToInt(Set::size).sum();
    }

    private boolean isSecondOver() {
        return clock.nanos() - beganNanos >= TimeUnit.SECONDS.toNanos(1);
    }
}

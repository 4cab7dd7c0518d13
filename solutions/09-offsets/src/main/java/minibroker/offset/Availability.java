package minibroker.offset;

import java.util.Map;
import java.util.TreeMap;
import minibroker.group.CoordinatorTopic;
import org.apache.kafka.common.protocol.Errors;

/**
 * Tells for which groups this broker can answer. The coordinator of a group is the leader of the partition that stores the group.
 *
 * <pre>
 *            leading                   loaded
 *   (nothing) ─────▶ reads the partition ─────▶ can answer
 *       ▲                    │                      │
 *       └────────────────────┴──────────────────────┘
 *                     gone: another broker leads it
 * </pre>
 *
 * <p>Kafka: {@code CoordinatorRuntime.CoordinatorState}.
 */
final class Availability {
    private final Map<Integer, Boolean> isLoaded = new TreeMap<>();         // by partition; only those that this broker leads

    /** This broker leads the partition now, and begins to read it. */
    void leading(int partition) {
        // lesson::step3[todo="it has not read the partition yet"]
        isLoaded.put(partition, false);
        // end::step3
    }

    /** All records of the partition have been replayed. */
    void loaded(int partition) {
        // lesson::step3[todo="from now on, it can answer"]
        isLoaded.put(partition, true);
        // end::step3
    }

    /** Another broker leads the partition now, or it was deleted. */
    void gone(int partition) {
        // lesson::step3[todo="it is no longer responsible"]
        isLoaded.remove(partition);
        // end::step3
    }

    /**
     * Returns {@code NONE} if this broker can answer requests about the group; otherwise the error to answer.
     *
     * @param partitions how many partitions the topic of the groups has
     */
    // tag::of[]
    Errors of(String groupId, int partitions) {
        // lesson::step3[todo="which partition stores the group? Does this broker lead it, and has it read everything?"]
        var canAnswer = isLoaded.get(CoordinatorTopic.partitionFor(groupId, partitions));
        if (canAnswer == null) {
            return Errors.NOT_COORDINATOR;
        }
        return canAnswer ? Errors.NONE : Errors.COORDINATOR_LOAD_IN_PROGRESS;
        // end::step3
    }
    // end::of[]
}

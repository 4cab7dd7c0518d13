package minibroker.offset;

import brokerfromscratch.testkit.random.From;
import brokerfromscratch.testkit.random.UpTo;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import minibroker.group.CoordinatorTopic;
import org.apache.kafka.common.protocol.Errors;

/** The random calls of step 3. Each one is about the partition that stores a group. */
public final class AvailabilityCalls {
    private static final List<String> GROUPS = List.of("monitors", "alarms", "polygenelubricants", "billing");

    private final Availability availability = new Availability();
    private final Set<Integer> led = new HashSet<>();
    private final int partitions;

    public AvailabilityCalls(@From(1) @UpTo(1_000) int partitions) {
        this.partitions = partitions;
    }

    public void leading(@UpTo(3) int group) {
        led.add(partitionOf(group));
        availability.leading(partitionOf(group));
    }

    /** Does nothing unless this broker leads the partition. */
    public void loaded(@UpTo(3) int group) {
        if (led.contains(partitionOf(group))) {
            availability.loaded(partitionOf(group));
        }
    }

    public void gone(@UpTo(3) int group) {
        led.remove(partitionOf(group));
        availability.gone(partitionOf(group));
    }

    public Errors of(@UpTo(3) int group) {
        return availability.of(GROUPS.get(group), partitions);
    }

    /** Asks about all four groups. */
    public List<Errors> ofAll() {
        return GROUPS.stream().map(group -> availability.of(group, partitions)).toList();
    }

    private int partitionOf(int group) {
        return CoordinatorTopic.partitionFor(GROUPS.get(group), partitions);
    }
}

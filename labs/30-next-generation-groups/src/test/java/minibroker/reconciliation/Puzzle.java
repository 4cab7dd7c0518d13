package minibroker.reconciliation;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.protocol.Errors;

/** {@code lab diagnose 30}: the requests that a coordinator has received, and its responses. One of its classes has a bug. */
final class Puzzle {
    private final Map<String, CurrentAssignment> members = new TreeMap<>();
    private final Map<String, Target> targets = new TreeMap<>();

    public static void main(String[] arguments) {
        new Puzzle().play();
    }

    private void play() {
        System.out.println("a, b and c share the partitions 0 to 5. A heartbeat without a report means: no change.");
        targets(2, "a", "012345");
        heartbeat("a", 0, "");
        targets(3, "a", "012", "b", "345");
        heartbeat("b", 0, "");
        heartbeat("a", 2, "012345");
        heartbeat("a", 2, null);
        heartbeat("b", 3, null);
        heartbeat("a", 2, "012");
        System.out.println("  (that response is lost)");
        heartbeat("a", 2, "012");
        heartbeat("b", 3, null);
        commit("a", 2, 0);
        commit("a", 2, 5);
        targets(4, "a", "01", "b", "34", "c", "25");
        heartbeat("a", 3, null);
        heartbeat("b", 3, null);
        heartbeat("a", 3, "01");
        heartbeat("c", 0, "");
    }

    private void targets(int epoch, String... namesAndPartitions) {
        var line = new StringBuilder("\nThe targets of epoch " + epoch + ":");
        for (int i = 0; i < namesAndPartitions.length; i += 2) {
            var target = new Target(epoch, partitions(namesAndPartitions[i + 1]));
            targets.put(namesAndPartitions[i], target);
            line.append(" ").append(namesAndPartitions[i]).append(" ").append(numbers(target.partitions()));
        }
        System.out.println(line);
    }

    private void heartbeat(String name, int epoch, String reportOrNull) {
        var reported = Optional.ofNullable(reportOrNull).map(Puzzle::partitions);
        var current = members.getOrDefault(name, CurrentAssignment.NONE);
        var error = epoch == 0 ? Errors.NONE
                : HeartbeatFencing.error(current.assignment(), current.previousEpoch(), epoch, reported);
        if (error == Errors.NONE) {
            var next = Reconciler.next(current.assignment(), targets.get(name), reported, partition -> members.keySet().stream()
                    .anyMatch(other -> !other.equals(name) && members.get(other).assignment().owns(partition)));
            current = current.then(next, targets.get(name));
            members.put(name, current);
        }
        show(name + ": " + (epoch == 0 ? "joins" : "epoch " + epoch + reported.map(each -> ", owns " + numbers(each)).orElse("")),
                error == Errors.NONE ? "epoch " + current.epoch() + ", read " + numbers(current.assignment().assigned()) : error);
    }

    private void commit(String name, int epoch, int partition) {
        var current = members.get(name);
        show(name + ": epoch " + epoch + ", commits partition " + partition,
                CommitFencing.error(current.epoch(), current.ownedSince(), epoch, List.copyOf(Examples.readings(partition))));
    }

    private static void show(String request, Object response) {
        System.out.printf("  %-38s -> %s%n", request, response);
    }

    private static Set<Partition> partitions(String digits) {
        return Examples.readings(digits.chars().map(Character::getNumericValue).toArray());
    }

    private static List<Integer> numbers(Set<Partition> partitions) {
        return partitions.stream().map(Partition::number).toList();
    }
}

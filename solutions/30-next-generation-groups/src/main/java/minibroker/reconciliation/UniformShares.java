package minibroker.reconciliation;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * One run of the assignor {@code uniform}. Each member keeps what it can still read, free partitions go to those who have the
 * fewest, and then partitions move from the largest share to the smallest while that makes them more even.
 *
 * <p>If all members have the same subscription, their shares differ by at most one, and no partition moves without need. Kafka's
 * {@code UniformAssignor} promises the same, but chooses other partitions.
 */
final class UniformShares {
    private record Share(Subscriber member, NavigableSet<Partition> partitions) {
        int size() {
            return partitions.size();
        }
    }

    private final NavigableSet<Share> bySize =
            new TreeSet<>(Comparator.comparing(Share::size).thenComparing(share -> share.member().memberId()));

    UniformShares(List<Subscriber> members) {
        var free = new TreeSet<Partition>();
        Subscriber.topicsOf(members).forEach((topicId, size) ->
                IntStream.range(0, size).forEach(number -> free.add(new Partition(topicId, number))));
        for (var member : members) {
            var kept = new TreeSet<>(member.previous());
            kept.removeIf(partition -> !member.canRead(partition) || !free.remove(partition));
            bySize.add(new Share(member, kept));
        }
        for (var partition : free) {
            var smallest = bySize.stream().filter(share -> share.member().canRead(partition)).findFirst().orElseThrow();
            resize(smallest, partitions -> partitions.add(partition));
        }
    }

    /** Returns the target of each member by its id. */
    Map<String, Set<Partition>> balanced() {
        var hasMoved = true;
        while (hasMoved) {
            hasMoved = moveOne();
        }
        var targets = new TreeMap<String, Set<Partition>>();
        bySize.forEach(share -> targets.put(share.member().memberId(), share.partitions()));
        return targets;
    }

    /** Returns false if no member can read a partition of a member that has at least two more. */
    private boolean moveOne() {
        for (var from : bySize.descendingSet()) {
            for (var to : bySize) {
                if (from.size() - to.size() < 2) {
                    break;
                }
                var moving = from.partitions().descendingSet().stream().filter(to.member()::canRead).findFirst();
                if (moving.isPresent()) {
                    resize(from, partitions -> partitions.remove(moving.get()));
                    resize(to, partitions -> partitions.add(moving.get()));
                    return true;
                }
            }
        }
        return false;
    }

    /** The size decides the place in {@link #bySize}, so the share must be outside while it changes. */
    private void resize(Share share, Consumer<Set<Partition>> change) {
        bySize.remove(share);
        change.accept(share.partitions());
        bySize.add(share);
    }
}

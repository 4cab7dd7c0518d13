package minibroker.reconciliation;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;

/**
 * One run of the assignor {@code uniform}. Each member keeps what it can still read, free partitions go to those who have the
 * fewest, and then partitions move from the largest share to the smallest while that makes them more even.
 *
 * <p>If all members have the same subscription, their shares differ by at most one, and no partition moves without need. Kafka's
 * {@code UniformAssignor} promises the same, but chooses other partitions.
 */
final class UniformShares {
    /** The partitions of one member; {@code cohort} has the shares of all members with the same topics, by size. */
    private record Share(String memberId, NavigableSet<Partition> partitions, NavigableSet<Share> cohort) {
        int size() {
            return partitions.size();
        }
    }

    private static final Comparator<Share> BY_SIZE = Comparator.comparingInt(Share::size).thenComparing(Share::memberId);

    private final List<Share> shares = new ArrayList<>();
    private final Map<Uuid, List<NavigableSet<Share>>> cohortsByTopic = new LinkedHashMap<>();
    private final NavigableSet<Share> givers = new TreeSet<>(BY_SIZE);      // those that may still give a partition in this pass
    private final Set<Partition> free = new TreeSet<>();

    UniformShares(List<Subscriber> members) {
        Subscriber.cohorts(members).forEach(this::addCohort);
        free.forEach(partition -> resize(smallestReader(partition), partitions -> partitions.add(partition)));
    }

    private void addCohort(List<Subscriber> members) {
        var cohort = new TreeSet<>(BY_SIZE);
        members.get(0).topics().forEach((topicId, size) -> {
            if (!cohortsByTopic.containsKey(topicId)) {
                IntStream.range(0, size).forEach(number -> free.add(new Partition(topicId, number)));
            }
            cohortsByTopic.computeIfAbsent(topicId, id -> new ArrayList<>()).add(cohort);
        });
        for (var member : members) {
            var kept = new TreeSet<>(member.previous());
            kept.removeIf(partition -> !member.canRead(partition) || !free.remove(partition));
            cohort.add(new Share(member.memberId(), kept, cohort));
        }
        shares.addAll(cohort);
    }

    /** Returns the target of each member by its id. */
    Map<String, Set<Partition>> balanced() {
        var hasMoved = true;
        while (hasMoved) {
            hasMoved = false;
            givers.addAll(shares);
            while (!givers.isEmpty()) {
                hasMoved |= giveOne(givers.pollLast());
            }
        }
        var targets = new TreeMap<String, Set<Partition>>();
        shares.forEach(share -> targets.put(share.memberId(), share.partitions()));
        return targets;
    }

    /** Offers the last partition of each topic. Returns false if no member with at least two partitions fewer can read one. */
    private boolean giveOne(Share from) {
        var lastFirst = from.partitions().descendingSet();
        var offered = lastFirst.isEmpty() ? null : lastFirst.first();
        while (offered != null && from.size() - smallestReader(offered).size() < 2) {
            offered = lastFirst.higher(new Partition(offered.topicId(), 0));
        }
        if (offered != null) {
            move(offered, from, smallestReader(offered));
        }
        return offered != null;
    }

    private Share smallestReader(Partition partition) {
        return cohortsByTopic.get(partition.topicId()).stream().map(NavigableSet::first).min(BY_SIZE).orElseThrow();
    }

    private void move(Partition partition, Share from, Share to) {
        resize(from, partitions -> partitions.remove(partition));
        resize(to, partitions -> partitions.add(partition));
    }

    /** The size decides the place in both sorted sets, so the share must be outside while it changes. */
    private void resize(Share share, Consumer<Set<Partition>> change) {
        givers.remove(share);
        share.cohort().remove(share);
        change.accept(share.partitions());
        share.cohort().add(share);
        givers.add(share);
    }
}

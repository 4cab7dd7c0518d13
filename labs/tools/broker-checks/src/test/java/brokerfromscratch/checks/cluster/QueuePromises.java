package brokerfromscratch.checks.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import minibroker.simulator.Simulation;
import org.apache.kafka.clients.consumer.AcknowledgeType;

/**
 * What a share group promises about each record of one partition. The workers report what they see, and a broken promise fails
 * the run. A finished job may come again only if the log says that an unclean election has removed its offset.
 */
final class QueuePromises {
    static final int DELIVERY_LIMIT = 4;
    static final int LOCK_MS = 3_000;

    /** A job at an offset. After an unclean election, the same offset can have another job. */
    record Place(long offset, long job) implements Comparable<Place> {
        @Override
        public int compareTo(Place other) {
            return Comparator.comparingLong(Place::offset).thenComparingLong(Place::job).compare(this, other);
        }
    }

    /** A broker in one leader epoch. */
    record Leader(int brokerId, int epoch) {}

    /** A lock that is valid at least until this time, because it began after its request was sent. */
    private record Lock(String worker, Optional<Leader> from, long untilMs) {}

    private static final class Job {
        Lock lock;                                  // null if no worker can rely on one
        int deliveries;                             // the highest count that a worker has seen
        int lostFetchesBefore;                      // at the last delivery
        int releasedCount;                          // that of the last delivery whose release was confirmed
        long releasedAtMs = Long.MAX_VALUE;
        long finishedAtMs = Long.MAX_VALUE;         // when it was first confirmed as accepted or rejected
        boolean mayBeFinished;                      // a worker has sent that
    }

    private final Simulation simulation;
    private final String partition;
    private final QueueWarnings warnings;
    private final Map<Place, Job> jobs = new TreeMap<>();
    private int lostFetches;

    QueuePromises(Simulation simulation, String partition, QueueWarnings warnings) {
        this.simulation = simulation;
        this.partition = partition;
        this.warnings = warnings;
    }

    private Job job(Place place) {
        return jobs.computeIfAbsent(place, same -> new Job());
    }

    /** @param from empty if the leader epoch has changed while the fetch was on its way */
    void delivered(Place place, int count, String worker, Optional<Leader> from, long sentMs, int lostFetchesAtSending) {
        var job = job(place);
        assertThat(count).as("the delivery count of %s", place).isBetween(1, DELIVERY_LIMIT);
        var isRepeated = sentMs > job.finishedAtMs || sentMs > job.releasedAtMs && count <= job.releasedCount;
        assertThat(isRepeated && !warnings.sayThatItWasTruncated(partition, place.offset))
                .as("%s gets %s as delivery %d, after it was finished or released", worker, place, count).isFalse();
        if (job.lock != null && from.isPresent() && from.equals(job.lock.from)) {
            assertThat(simulation.nowMs()).as("%s gets %s from %s, while it has %s", worker, place, from.get(), job.lock)
                    .isGreaterThanOrEqualTo(job.lock.untilMs - 1);
        }
        job.lock = new Lock(worker, from, sentMs + LOCK_MS);
        job.deliveries = Math.max(job.deliveries, count);
        job.lostFetchesBefore = lostFetchesAtSending;
    }

    /** A leader may have delivered records in a response that never arrived. */
    void fetchIsLost() {
        lostFetches++;
    }

    int lostFetches() {
        return lostFetches;
    }

    void sent(Place place, AcknowledgeType type, String worker) {
        job(place).mayBeFinished |= type == AcknowledgeType.ACCEPT || type == AcknowledgeType.REJECT;
        if (type != AcknowledgeType.RENEW) {
            givesUp(place, worker);
        }
    }

    void givesUp(Place place, String worker) {
        if (holds(place, worker)) {
            job(place).lock = null;
        }
    }

    void confirmed(Place place, int count, AcknowledgeType type, String worker, long sentMs) {
        var job = job(place);
        if (type == AcknowledgeType.RELEASE) {
            job.releasedCount = count;
            job.releasedAtMs = simulation.nowMs();
        } else if (type != AcknowledgeType.RENEW) {
            job.finishedAtMs = Math.min(job.finishedAtMs, simulation.nowMs());
        } else if (holds(place, worker)) {
            job.lock = new Lock(worker, job.lock.from, sentMs + LOCK_MS);
        }
    }

    private boolean holds(Place place, String worker) {
        return job(place).lock != null && job(place).lock.worker.equals(worker);
    }

    /**
     * Each job must have been accepted or rejected. Otherwise it must have had all its deliveries, of which a lost fetch may have
     * been one, and the log must say so.
     */
    void assertNothingIsSkipped(Map<Long, Long> jobsByOffset) {
        jobsByOffset.forEach((offset, number) -> {
            var job = job(new Place(offset, number));
            if (!job.mayBeFinished) {
                assertThat(warnings.sayThatItFailed(partition, offset))
                        .as("a line about offset %d of %s, which nobody has accepted or rejected", offset, partition).isTrue();
                assertThat(job.deliveries + lostFetches - job.lostFetchesBefore)
                        .as("the deliveries of offset %d of %s", offset, partition).isGreaterThanOrEqualTo(DELIVERY_LIMIT);
            }
        });
    }

    boolean hasSeenLastDelivery() {
        return jobs.values().stream().anyMatch(job -> job.deliveries == DELIVERY_LIMIT);
    }
}

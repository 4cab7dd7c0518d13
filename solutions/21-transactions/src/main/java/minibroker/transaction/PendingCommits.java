package minibroker.transaction;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import minibroker.offset.CoordinatorRecord.OffsetCommit;

/**
 * The offsets that open transactions have written for one group and one partition. Each waits for the marker of its producer.
 *
 * <p><b>Invariant:</b> of two committed offsets, the one that was written later counts, in whatever order the markers arrive.
 */
final class PendingCommits {
    private record Pending(long producerId, OffsetCommit commit) {}

    private final List<Pending> pending = new ArrayList<>();                   // the oldest one first

    /** Holds back an offset that a producer has written in its transaction. It replaces an earlier one of this producer. */
    void add(long producerId, OffsetCommit commit) {
        pending.removeIf(each -> each.producerId() == producerId);
        pending.add(new Pending(producerId, commit));
    }

    /** Applies the marker of a producer. Returns the new offset of the group, or empty if the group keeps its offset. */
    // tag::end[]
    Optional<OffsetCommit> end(long producerId, boolean isCommit) {
        // lesson::step3[todo="which entries leave the list, and does one of them count?"]
        var index = pending.stream().map(Pending::producerId).toList().indexOf(producerId);
        if (index < 0) {
            return Optional.empty();
        }
        var ended = pending.remove(index);
        if (!isCommit) {
            return Optional.empty();
        }
        pending.subList(0, index).clear();
        return Optional.of(ended.commit());
        // end::step3
    }
    // end::end[]

    /** Returns true if no marker can change the offset. Until then, a consumer that asks for the offset has to wait. */
    boolean isEmpty() {
        return pending.isEmpty();
    }
}

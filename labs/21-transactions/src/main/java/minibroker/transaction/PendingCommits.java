package minibroker.transaction;

import static minibroker.runtime.TodoError.todo;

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
    Optional<OffsetCommit> end(long producerId, boolean isCommit) {
        throw todo("Lab 21, step 3: which entries leave the list, and does one of them count?");
    }

    /** Returns true if no marker can change the offset. Until then, a consumer that asks for the offset has to wait. */
    boolean isEmpty() {
        return pending.isEmpty();
    }
}

package minibroker.share;

import static minibroker.share.Acknowledgement.Type.ACCEPT;
import static minibroker.share.Acknowledgement.Type.RELEASE;

import java.util.List;

/**
 * Decides how many {@link ShareState#isSuspect suspects} of a partition go into one response. One at a time is safest, but after
 * an outage all records are suspects, and each would cost a poll. So the portion grows while records are accepted. Once a portion
 * has failed, it may have had a poison pill, and the records up to that point come alone.
 *
 * <p>A worker that accepts a record after releasing an earlier one judges each record, so none fails for another. Then the
 * portion has no limit, until a worker is lost.
 */
final class SuspectPortion {
    private static final int ACCEPTED_PER_SUSPECT = 4;

    private int acceptedInARow;
    private long aloneUntilOffset;
    private long judgedUntilOffset;

    int size(ShareState now) {
        if (now.startOffset() < judgedUntilOffset) {
            return Integer.MAX_VALUE;
        }
        return now.startOffset() < aloneUntilOffset ? 1 : 1 + acceptedInARow / ACCEPTED_PER_SUSPECT;
    }

    void acknowledged(List<Acknowledgement> all, ShareState now) {
        var accepted = all.stream().filter(each -> each.type() == ACCEPT).mapToLong(each -> each.end() - each.first()).sum();
        acceptedInARow = Math.clamp(acceptedInARow + accepted, 0, Integer.MAX_VALUE);
        if (all.stream().map(Acknowledgement::type).dropWhile(type -> type != RELEASE).anyMatch(ACCEPT::equals)) {
            judgedUntilOffset = now.endOffset();
        }
    }

    /** Notes that several records have failed together for at least the second time. */
    void failed(boolean wereSuspects, ShareState now) {
        acceptedInARow = 0;
        aloneUntilOffset = wereSuspects ? now.endOffset() : aloneUntilOffset;
    }

    void workerLost() {
        judgedUntilOffset = 0;
    }
}

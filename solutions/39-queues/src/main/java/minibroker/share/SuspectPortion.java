package minibroker.share;

import java.util.List;
import minibroker.share.Acknowledgement.Type;

/**
 * Decides how many {@link ShareState#isSuspect suspects} of a partition go into one response. One at a time is safest, but after
 * an outage all records are suspects, and each would cost a poll. So the portion grows while records are accepted. Once a portion
 * has failed, it may have had a poison pill, and the records up to that point come alone.
 */
final class SuspectPortion {
    private static final int ACCEPTED_PER_SUSPECT = 4;

    private int acceptedInARow;
    private long aloneUntilOffset;

    int size(ShareState now) {
        return now.startOffset() < aloneUntilOffset ? 1 : 1 + acceptedInARow / ACCEPTED_PER_SUSPECT;
    }

    /** Notes that several records have failed together for at least the second time. */
    void failed(boolean wereSuspects, ShareState now) {
        acceptedInARow = 0;
        aloneUntilOffset = wereSuspects ? now.endOffset() : aloneUntilOffset;
    }

    /** Call this after {@link #failed}. A worker that accepts some records and releases others lets none fail for another. */
    void acknowledged(List<Acknowledgement> all) {
        var accepted = all.stream().filter(each -> each.type() == Type.ACCEPT).mapToLong(each -> each.end() - each.first()).sum();
        var judgesEach = accepted > 0 && all.stream().anyMatch(each -> each.type() == Type.RELEASE);
        acceptedInARow = judgesEach ? Integer.MAX_VALUE : Math.clamp(acceptedInARow + accepted, 0, Integer.MAX_VALUE);
        aloneUntilOffset = judgesEach ? 0 : aloneUntilOffset;
    }
}

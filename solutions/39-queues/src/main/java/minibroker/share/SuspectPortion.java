package minibroker.share;

import static minibroker.share.Acknowledgement.Type.ACCEPT;
import static minibroker.share.Acknowledgement.Type.RELEASE;

import java.util.List;
import minibroker.runtime.EventLoop;

/**
 * Decides how many {@link ShareState#isSuspect suspects} one worker gets in a response. One at a time is safest, but after an
 * outage all records are suspects, and each would cost a poll. So the portion grows for as long as the worker succeeds.
 */
final class SuspectPortion {
    private static final int ACCEPTED_PER_SUSPECT = 16;

    private int acceptedInARow;
    private boolean isPaused;

    int size() {
        return isPaused ? 0 : 1 + acceptedInARow / ACCEPTED_PER_SUSPECT;
    }

    /** Leaves the suspects to other workers for a moment, because a delivery to this one was taken back. */
    void pause(EventLoop loop, Runnable afterwards) {
        isPaused = true;
        loop.schedule(StateWriter.RETRY_MS, () -> {
            isPaused = false;
            afterwards.run();
        });
    }

    /** Starts over if the last record is released, because a worker that meets a poison pill fails on the rest, too. */
    void acknowledged(List<Acknowledgement> all) {
        var accepted = all.stream().filter(each -> each.type() == ACCEPT).mapToLong(each -> each.end() - each.first()).sum();
        acceptedInARow = all.getLast().type() == RELEASE ? 0 : Math.clamp(acceptedInARow + accepted, 0, Integer.MAX_VALUE);
    }
}

package minibroker.share;

import static minibroker.share.Acknowledgement.Type.ACCEPT;
import static minibroker.share.Acknowledgement.Type.RELEASE;

import java.util.List;
import minibroker.runtime.EventLoop;

/**
 * Decides how many {@link ShareState#isSuspect suspects} one worker gets in a response. One at a time is safest, but after an
 * outage all records are suspects, and each would cost a poll. So each accepted record makes room for one more, which doubles the
 * portion for as long as the worker succeeds.
 */
final class SuspectPortion {
    private int size = 1;
    private boolean isPaused;

    int size() {
        return isPaused ? 0 : size;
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
        size = all.getLast().type() == RELEASE ? 1 : Math.clamp(size + accepted, 1, Integer.MAX_VALUE);
    }
}

package minibroker.share;

import static minibroker.share.Acknowledgement.Type.ACCEPT;
import static minibroker.share.Acknowledgement.Type.RELEASE;

import java.util.List;
import java.util.stream.Stream;
import minibroker.runtime.EventLoop;

/**
 * Decides how many {@link ShareState#isSuspect suspects} one worker gets in a response. One at a time is safest, but after an
 * outage all records are suspects, and each would cost a poll. So the portion grows for as long as the worker succeeds.
 *
 * <p>A worker that meets a poison pill usually fails on the rest of its portion, too, which leaves those records only their last
 * delivery. So the portion grows slowly, and doubles only when the worker has just shown that it goes on after a failure.
 */
final class SuspectPortion {
    private static final int ACCEPTED_PER_SUSPECT = 16;

    private int credit;                                             // in accepted records
    private boolean isPaused;

    int size() {
        return isPaused ? 0 : 1 + credit / ACCEPTED_PER_SUSPECT;
    }

    /** Leaves the suspects to other workers for a moment, because a delivery to this one was taken back. */
    void pause(EventLoop loop, Runnable afterwards) {
        isPaused = true;
        loop.schedule(StateWriter.RETRY_MS, () -> {
            isPaused = false;
            afterwards.run();
        });
    }

    /** Starts over if a failure has taken the following records with it. One that has harmed no other record costs nothing. */
    void acknowledged(List<Acknowledgement> all) {
        var releasedAtEnd = records(all.reversed().stream().takeWhile(each -> each.type() == RELEASE));
        var goesOn = all.stream().dropWhile(each -> each.type() != RELEASE).anyMatch(each -> each.type() == ACCEPT);
        var earned = records(all.stream().filter(each -> each.type() == ACCEPT)) * (goesOn ? ACCEPTED_PER_SUSPECT : 1);
        credit = releasedAtEnd > 1 ? 0 : Math.clamp(credit + earned, 0, Integer.MAX_VALUE);
    }

    private static long records(Stream<Acknowledgement> ranges) {
        return ranges.mapToLong(each -> each.end() - each.first()).sum();
    }
}

package workbook.operations;

import java.util.List;

/** Decides whether a consumer group needs help in one partition. The size of its lag alone does not tell that. */
public final class LagAlarm {
    /** One look at the partition. {@code committed} is the next offset that the group will process. */
    public record Offsets(long logStart, long committed, long logEnd) {
        /** Returns the number of offsets that the group has not processed yet. */
        public long lag() {
            return logEnd - committed;
        }
    }

    /** The worst comes first. If several apply, the worst one counts. */
    public enum Verdict {
        /** At the last look, records are deleted that the group has not processed. */
        LOSING,
        /** A record has waited from the first look to the last, and the group has not moved. */
        STUCK,
        /** The group moves, but records keep arriving faster. */
        FALLING_BEHIND,
        /** The group keeps up or catches up, or it has nothing to do. */
        FINE
    }

    private LagAlarm() {}

    /** @param looks one for each minute, the oldest one first; at least three */
    public static Verdict judge(List<Offsets> looks) {
        // lesson::step3[todo="compare the looks with each other, and not with a fixed limit"]
        // tag::judge[]
        var first = looks.get(0);
        var last = looks.get(looks.size() - 1);
        if (last.committed() < last.logStart()) {
            return Verdict.LOSING;
        }
        if (last.committed() == first.committed() && first.lag() > 0) {
            return Verdict.STUCK;
        }
        var hasOldRecordsLeft = last.committed() < looks.get(looks.size() - 2).logEnd();
        return hasOldRecordsLeft && last.lag() > first.lag() ? Verdict.FALLING_BEHIND : Verdict.FINE;
        // end::judge[]
        // end::step3
    }
}

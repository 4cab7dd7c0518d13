package brokerfromscratch.lab.classroom.deciding;

import brokerfromscratch.lab.classroom.platforms.Moodle;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/**
 * Decides which lab Moodle's grading worksheet belongs to, because it doesn't name its assignment.
 *
 * <p>Each assignment numbers its participants differently. A download has those numbers, unless the assignment is for groups,
 * whose names and ids are the same every week. So each lab also remembers the numbers of its worksheet.
 */
public record WorksheetMatch(Moodle.Worksheet sheet, SortedMap<String, LabRecord> labs) {

    public enum Verdict {
        FITS,
        /** Most of the lab's senders aren't in it, or have no submission there. */
        LACKS_SENDERS,
        /** Another lab was graded with it. */
        OF_OTHER_LAB,
        /** This lab was graded with another one. */
        LAB_HAS_ANOTHER
    }

    /** Returns the lab of the worksheet, if it fits exactly one of these. */
    public Optional<String> labAmong(Set<String> graded) {
        var fitting = graded.stream().filter(lab -> labs.containsKey(lab) && verdictOn(lab) == Verdict.FITS).toList();
        return fitting.size() == 1 ? Optional.of(fitting.getFirst()) : Optional.empty();
    }

    public Verdict verdictOn(String lab) {
        var record = labs.get(lab);
        var senders = record.sendersInMoodle();
        if (!sheet.hasMostOf(senders)) {
            return Verdict.LACKS_SENDERS;
        }
        var hasTheirNumbers = !senders.isEmpty() && !sheet.isForGroups(senders);
        if (hasTheirNumbers || wasUsedFor(record)) {
            return Verdict.FITS;
        }
        if (earlierLab().isPresent()) {
            return Verdict.OF_OTHER_LAB;
        }
        return record.worksheet().isEmpty() ? Verdict.FITS : Verdict.LAB_HAS_ANOTHER;
    }

    /** Returns a lab that was graded with this worksheet. */
    public Optional<String> earlierLab() {
        return labs.values().stream().filter(this::wasUsedFor).map(LabRecord::lab).findFirst();
    }

    private boolean wasUsedFor(LabRecord lab) {
        return !Collections.disjoint(lab.worksheet(), sheet.numbers());
    }
}

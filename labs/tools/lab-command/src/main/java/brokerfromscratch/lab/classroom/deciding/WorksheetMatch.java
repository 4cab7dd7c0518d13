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
        var found = sheet.countOf(senders);
        if (wasUsedFor(record) && (found > 0 || senders.isEmpty())) {
            return Verdict.FITS;                    // even after many early files, which have another assignment's numbers
        }
        if (2 * found < senders.size()) {
            return Verdict.LACKS_SENDERS;
        }
        var hasTheirNumbers = !senders.isEmpty() && !sheet.isForGroups(senders);
        var hasOwnWorksheet = !record.worksheet().isEmpty();
        if (earlierLab().isPresent()) {
            return hasTheirNumbers && !hasOwnWorksheet ? Verdict.FITS : Verdict.OF_OTHER_LAB;       // one assignment, two labs
        }
        return hasTheirNumbers || !hasOwnWorksheet ? Verdict.FITS : Verdict.LAB_HAS_ANOTHER;
    }

    /** Returns a lab that was graded with this worksheet. */
    public Optional<String> earlierLab() {
        return labs.values().stream().filter(this::wasUsedFor).map(LabRecord::lab).findFirst();
    }

    private boolean wasUsedFor(LabRecord lab) {
        return !Collections.disjoint(lab.worksheet(), sheet.numbers());
    }
}

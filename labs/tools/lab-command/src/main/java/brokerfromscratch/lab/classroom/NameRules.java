package brokerfromscratch.lab.classroom;

/**
 * The rules by which names are matched with people. A grade book stores the names as they were sent, so a change of these rules
 * can move its marks. {@link MovedMarks} needs the earlier rules to find those. The constants' names are saved.
 */
enum NameRules {
    /** Every slash or plus sign separates two people, and letters with a stroke match only themselves. */
    RELEASE_22,
    /** Senders of a platform whose names differ only in an accent are namesakes. */
    RELEASE_23,
    RELEASE_25;

    static final NameRules CURRENT = RELEASE_25;
}

package brokerfromscratch.lab.classroom;

/**
 * What a file is to the lab for which it was graded. It's decided when the row enters the grade book, so that grading another
 * lab doesn't change it. A folder may hold the files of all weeks, and only those of this week compete for the mark.
 *
 * @param madeFor the number of the lab that the file was made for
 * @param teamsOf that of the lab whose roster says who made it, because teams can change from week to week
 */
record Filing(String madeFor, Use use, String teamsOf) {

    /** When a file can count, from rarely to often. The constants' names are saved. */
    enum Use {
        /** It belongs to another week. */
        NEVER,
        /** Its author is ahead or behind, so it counts if they have no file for this lab. */
        IF_ALONE,
        /** It was made for this lab, or the instructor has asked to credit it. */
        ALWAYS
    }

    /** @param madeFor what the file says; empty for a clone or loose sources */
    static Filing claimed(String madeFor) {
        return new Filing(madeFor, Use.ALWAYS, "");
    }
}

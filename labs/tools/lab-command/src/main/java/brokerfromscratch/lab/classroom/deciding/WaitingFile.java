package brokerfromscratch.lab.classroom.deciding;

import brokerfromscratch.lab.classroom.running.Grade;

/**
 * A file that was found while another lab was graded. The grade book only remembers where it is, because grading it then would
 * have created its lab, with that week's teams.
 *
 * @param lab    the one that it's for, such as {@code 33-own-disk}
 * @param source the file or folder that {@code grade} must be given to count it
 */
public record WaitingFile(String lab, String source, Grade.Origin origin) {

    /** Returns true if its lab has this file, or a later one that has replaced it in the same place. */
    boolean isGradedIn(LabRecord record) {
        return record.versions().stream().map(Version::grade).filter(Grade::isForItsLab).map(Grade::origin)
            .anyMatch(graded -> isInSamePlace(graded) || hasSameCoverSheet(graded));
    }

    /** Returns true if both are the same file, which two runs have found. */
    boolean isSameAs(WaitingFile other) {
        return lab.equals(other.lab) && isInSamePlace(other.origin) && origin.time().equals(other.origin.time());
    }

    private boolean isInSamePlace(Grade.Origin other) {
        return origin.folder().equals(other.folder()) && origin.file().equals(other.file());
    }

    /** A clone or a loose file has no cover sheet, and so no time. */
    private boolean hasSameCoverSheet(Grade.Origin other) {
        return !origin.time().isEmpty() && origin.time().equals(other.time()) && origin.signed().equals(other.signed());
    }
}

/**
 * Decides every mark. To follow one, read these classes in this order:
 *
 * <pre>
 *   Book, NextBook   the steps by which a run changes the grade book
 *   Signers          whose work a file is
 *   TaskMarks        what it earns, if the lab counts tasks
 *   Marks            which of a person's versions counts
 *   Results          the marks after the instructor's Corrections
 *   Totals           their sums
 * </pre>
 */
package brokerfromscratch.lab.classroom.deciding;

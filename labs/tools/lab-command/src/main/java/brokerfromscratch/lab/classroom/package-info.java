/**
 * Collects and grades the work of a class: {@code lab hand-in} and {@code lab grade}.
 *
 * <pre>
 *   a file or a folder --Unpacking--&gt; small clones --SubmissionReader--&gt; a Submission for each lab
 *                      --Examiner--&gt; an Outcome, which is saved --Exam--&gt; a Grade in the GradeTable
 * </pre>
 *
 * <p>Only the participant's sources run. Checks, signatures and finished layers are those of the clone that grades.
 */
package brokerfromscratch.lab.classroom;

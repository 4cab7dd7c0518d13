/**
 * Collects and grades the work of a class: {@code lab hand-in} and {@code lab grade}.
 *
 * <pre>
 *   the Inbox --Unpacker, Download--&gt; a SmallClone for each person --SubmissionReader--&gt; a Submission for each lab
 *             --SubmissionRunner--&gt; an Outcome, which is saved --LabScorer--&gt; a Grade in the GradeBook
 *   the GradeBook and its Rosters --AuthorMatcher, PartnerMatcher--&gt; the Marks: one result for each person and lab
 *   the Marks, as the rows of a Term --Publisher--&gt; the terminal, the GradeTable, Feedback for each person,
 *             and, if the roster is a platform's Export, an ImportFile for each lab
 * </pre>
 *
 * <p>What a later run couldn't work out again is stored: each row's Filing, and each lab's people and teams.
 *
 * <p>People may edit those files, so they are all written through OutputFiles, which saves an edited one first.
 *
 * <p>In labs 31 to 38, a Grade also has a result for each task, which TaskTable shows. With {@code --tasks}, TaskMarks
 * turns those results into the points before the Term is made.
 *
 * <p>Only the participant's sources run. Checks, signatures and finished layers are those of the clone that grades.
 */
package brokerfromscratch.lab.classroom;

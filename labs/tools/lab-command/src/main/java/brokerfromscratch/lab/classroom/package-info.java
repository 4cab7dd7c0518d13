/**
 * Collects and grades the work of a class: {@code lab hand-in} and {@code lab grade}. The packages below this one follow the way
 * that a hand-in takes, and each knows only those above it in this list.
 *
 * <pre>
 *   common       texts, names and points
 *   platforms    what Moodle and Canvas write and read, and other rosters
 *   collecting   the instructor's folder  --&gt; a Submission for each version of a hand-in
 *   running      a Submission             --&gt; a Grade, from its checks or quick tests in a sandbox
 *   deciding     the Grades of one lab    --&gt; its Marks, which Corrections overrule
 *   book         stores all that, and converts the books of earlier releases
 *   showing      the marks                --&gt; the terminal, tables, pages, and files for the platforms
 * </pre>
 *
 * <p>{@code GradeRun} calls them in that order.
 */
package brokerfromscratch.lab.classroom;

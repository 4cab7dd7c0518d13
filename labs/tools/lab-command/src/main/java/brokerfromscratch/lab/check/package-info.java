/**
 * Runs checks of the learner's code: {@code lab check}, {@code lab watch}, and other commands that use {@link
 * brokerfromscratch.lab.check.CheckEngine}.
 *
 * <pre>
 *   this process                               the process of the learner's code, and a spare one
 *   CheckEngine  -- RunnerRequest -->          Runner: CheckSession
 *     JobProgress  &lt;-- RunnerMessage --         Compilation   sources, then signatures, then checks
 *     ReportText, ResultsFile                    ClassRun   the checks of a step, and experiments after a failure
 *                                                CheckInProgress   the check that is running
 *                                                parent loader {JDK, JUnit, third-party}
 *                                                child loader, one for each run {learner, checks, testkit, broker, layers}
 * </pre>
 *
 * The {@code Judge} of a job decides how its checks reach the learner's code: {@code InsideRun} for a layer,
 * {@code OutsideRun} for a whole program, and {@code ExerciseRun} for the failure tests.
 *
 * <p>Only the learner's classes are graded: they are compiled for each run, come first in the child loader, and are compared with
 * {@code signatures.txt}. Finished files take the place of those that are still open ({@code LearnerClasses}).
 *
 * <p>A problem in the learner's code affects one check, not the others. Only an endless loop ends the run, because the next
 * checks would often reach it, too. A busy computer is no such problem: {@code CheckTime} measures how long a check would take on
 * an idle one, and a run that gets no CPU time ends without results ({@code NotJudged}). So does one that loses
 * its files ({@code RunFiles}), or that fails after a pause ({@code Pauses}).
 */
package brokerfromscratch.lab.check;

/**
 * The small broker, task by task. To follow {@code lab start}, read these in order:
 *
 * <ol>
 * <li>{@code ProjectCheck} compares the files with their record, and stops at anything that only the learner can explain.
 * <li>{@code TaskRoute} chooses the step. A bare {@code start} must first get past {@code TaskGate}, which runs the quick tests.
 * <li>{@code StartPlan} decides what happens to each task's method, and what a move may cost.
 * <li>{@code TaskStart} carries that out.
 * </ol>
 *
 * <p>{@code Passed} keeps the verdicts, and {@code TaskJudge} tests each answer on its own.
 */
package brokerfromscratch.lab.tasks;

/**
 * Shows where a reader's small broker differs from the guided way. Start at {@link brokerfromscratch.lab.slips.GuidedWay}.
 *
 * <p>Each file becomes an {@code Outline} of members, and {@code Position} works out which piece the reader has reached.
 * {@code Comparison} finds the differences, {@code Diagnosis} chooses and ranks them, and {@code ComparisonText} prints them.
 * {@code AnswerAdvice} takes its place where the cause of a failure is in a task.
 * Our side has a stub in every task, so no message can give an answer away.
 */
package brokerfromscratch.lab.slips;

/**
 * Shows where a reader's small broker differs from the guided way. Start at {@link brokerfromscratch.lab.slips.GuidedWay}.
 *
 * <p>Each file becomes an {@code Outline} of members. {@code Comparison} works out which piece the reader has reached, and
 * compares each member with ours at that point. {@code ComparisonText} puts the likeliest causes of a failure first.
 * Our side has a stub in every task, so no message can give an answer away.
 */
package brokerfromscratch.lab.slips;

/**
 * A reader's small broker: where it is, who has written each task, and how it gets to another step.
 *
 * <p>{@code Position} says where the project is. It reads the {@code ProjectRecord} among the sources, and finds the version of
 * each file. A {@code Move} to another step is a three-way merge into the reader's own text: of members in {@code Merge}, and of
 * statements in {@code MemberMerge}. The result is compiled, and {@code LostLines} lists whatever it lacks of the reader's.
 */
package brokerfromscratch.lab.project;

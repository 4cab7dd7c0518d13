/**
 * Finds the reader's answers to the tasks of labs 31 to 38, and carries them into our program of another step.
 *
 * <p>That is a three-way merge. {@code GivenFiles} works out which version of each file the reader started from, and
 * {@code ReaderProject} says who wrote each task. {@code Changes} compares the two as trees of {@code Part}s, and finds a place
 * in the new program for each part that the reader has added. {@code AnswerTransfer} compiles the result before it accepts it.
 */
package brokerfromscratch.lab.answers;

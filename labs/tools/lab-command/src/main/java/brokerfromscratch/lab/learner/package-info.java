/**
 * Commands for learners: the course, starting and checking a lab, hints, solutions, the original files, the moment, and which
 * code is the learner's.
 *
 * <p>To follow {@code lab watch}, begin with {@code WatchState}. {@code SaveJudge} decides what runs after a save, and
 * {@code WatchSession} connects the two. A screen draws that state, and {@code WatchPipe} prints its changes.
 */
package brokerfromscratch.lab.learner;

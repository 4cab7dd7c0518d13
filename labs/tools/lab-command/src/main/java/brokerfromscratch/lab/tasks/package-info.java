/**
 * The small broker, task by task. {@code TaskRoute} decides where the learner goes next, and {@code TaskStart} takes their
 * project there. {@code Passed} says whether a task has passed, and {@code TaskJudge} tests each answer on its own.
 */
package brokerfromscratch.lab.tasks;

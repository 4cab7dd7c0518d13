/**
 * Commands for learners: the course, starting and checking a lab, hints, solutions, the original files, the moment, and which
 * code is the learner's.
 */
package brokerfromscratch.lab.learner;

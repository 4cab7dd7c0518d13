/**
 * Elections by hand, for lab 17: the caller directs each message between three brokers, in JShell, in a check or in a puzzle.
 */
package brokerfromscratch.testkit.election;

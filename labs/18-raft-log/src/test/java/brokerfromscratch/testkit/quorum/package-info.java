/** A quorum for lab 18 in which nothing happens until you say so. */
package brokerfromscratch.testkit.quorum;

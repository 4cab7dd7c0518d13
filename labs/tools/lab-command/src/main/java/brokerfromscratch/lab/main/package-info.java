/** The command itself: it lists all others. */
package brokerfromscratch.lab.main;

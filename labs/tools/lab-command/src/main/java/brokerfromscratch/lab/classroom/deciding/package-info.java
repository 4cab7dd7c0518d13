/** Decides whose work a file is, and which one counts. {@code Marks} has the rules. */
package brokerfromscratch.lab.classroom.deciding;

/** Measurements for lab 28, which its moment and JShell share. */
package brokerfromscratch.testkit.operations;

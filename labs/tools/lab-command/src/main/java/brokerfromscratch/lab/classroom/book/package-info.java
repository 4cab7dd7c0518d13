/** Stores the grade book. */
package brokerfromscratch.lab.classroom.book;

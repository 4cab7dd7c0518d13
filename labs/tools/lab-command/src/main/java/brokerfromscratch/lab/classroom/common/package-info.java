/** What all steps of grading use: texts as people save them, names and points. */
package brokerfromscratch.lab.classroom.common;

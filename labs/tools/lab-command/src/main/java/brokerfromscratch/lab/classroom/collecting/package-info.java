/** Finds the submissions in a folder or a download. Each is unpacked into a small clone, and read like one. */
package brokerfromscratch.lab.classroom.collecting;

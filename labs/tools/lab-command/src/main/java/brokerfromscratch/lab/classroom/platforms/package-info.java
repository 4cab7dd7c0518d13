/** Reads rosters, and knows the names and columns of Moodle and Canvas. Nothing here remembers an earlier run. */
package brokerfromscratch.lab.classroom.platforms;

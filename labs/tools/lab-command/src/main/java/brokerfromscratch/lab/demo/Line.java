package brokerfromscratch.lab.demo;

/**
 * A line of text that is sent to the broker. Many lines are the same, for example empty ones. So each line has a number, which
 * tells a duplicate from a line that was sent twice.
 *
 * @param number the position in the order of sending, from 0
 * @param file   the file that contains the line. It is the record's key, so all lines of a file go to one partition
 */
record Line(int number, String file, String text) {}

package brokerfromscratch.lab.demo;

/** A line as it was read from the topic, with its position. */
record StoredLine(int partition, long offset, Line line) {}

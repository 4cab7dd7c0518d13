package brokerfromscratch.lab.demo;

/** Where the broker has stored an acknowledged line. */
record Acknowledgement(int partition, long offset) {}

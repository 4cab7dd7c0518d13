package brokerfromscratch.lab.answers;

/** What {@code lab} last put into the method of a task. The names are saved in the progress file. */
public enum Given { STUB, ANSWER }

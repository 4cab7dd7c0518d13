package brokerfromscratch.lab.project;

/** What {@code lab} last put into the method of a task. The names are saved in the project's record and in hand-in files. */
public enum Given { STUB, ANSWER }

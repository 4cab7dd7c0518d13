package brokerfromscratch.lab.project;

/** Who has written a task in a project. It doesn't say whether the answer is right. */
public enum TaskState {
    /** The project hasn't reached the task, or has another design. */
    ABSENT,
    /** The method still throws the stub's exception, although the reader may have begun it. */
    OPEN,
    /** The method differs from every answer that we have given, or the reader wrote it into a stub. */
    READERS,
    /** The method is our answer, and there is no record that the reader got a stub. */
    OURS
}

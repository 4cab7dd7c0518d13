package brokerfromscratch.lab.rules;

import java.io.Serializable;
import java.util.List;

/**
 * A test method in the package {@code ownbroker.checks.rules}.
 *
 * @param id   JUnit's unique id
 * @param tags its lab, such as {@code 33}, and the task that it tests, such as {@code 33-original}
 */
record QuickTest(String id, String title, List<String> tags) implements Serializable {
    /** The statuses of JUnit. A test is aborted if the project lacks something that it needs. */
    enum Ending { SUCCESSFUL, ABORTED, FAILED }

    /**
     * @param story  the message, and the lines of the learner's code
     * @param causes the failure and all its causes, as text
     */
    record Result(Ending ending, List<String> story, String causes) implements Serializable {
        static Result failed(List<String> story) {
            return new Result(Ending.FAILED, story, "");
        }
    }
}

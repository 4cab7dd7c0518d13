package brokerfromscratch.lab.course;

import brokerfromscratch.lab.answers.Given;
import com.fasterxml.jackson.annotation.JsonInclude;

/**
 * What the progress file says about one task of labs 31 to 38. Each component may be null.
 *
 * @param untestedStep the task's step, until it has been green with what was given. An older verdict is about other code
 * @param savedIn      the saved copy that has the learner's answer, while the project is at an earlier step
 * @param passed       if the task's quick test passed when it last ran, a checksum of its file at that time
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record TaskRecord(Given given, Integer untestedStep, String savedIn, String passed) {
    static final TaskRecord NONE = new TaskRecord(null, null, null, null);

    /** Returns the record of a method that {@code lab} has just written. */
    static TaskRecord of(Given given, int step) {
        return new TaskRecord(given, step, null, null);
    }

    TaskRecord afterGreen(int step) {
        return untestedStep != null && untestedStep == step ? new TaskRecord(given, null, savedIn, passed) : this;
    }

    TaskRecord withSavedIn(String folderOrNull) {
        return new TaskRecord(given, untestedStep, folderOrNull, passed);
    }

    TaskRecord afterQuickTest(String passedOrNull) {
        return new TaskRecord(given, untestedStep, savedIn, passedOrNull);
    }
}

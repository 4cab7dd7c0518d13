package brokerfromscratch.lab.course;

import brokerfromscratch.lab.project.Given;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Objects;

/**
 * What the progress file says about one task of labs 31 to 38. Each component may be null.
 *
 * @param quick        the checksum of the answer, if its quick tests passed when they last ran
 * @param green        the checksum of the answer with which its step was last green; empty if it never was
 * @param savedIn      the saved copy that has the learner's answer, while the project is at an earlier step
 * @param given        from release 10, until the project has its own record
 * @param untestedStep from release 10: the task's step, unless it had been green with what was given
 * @param passed       from release 10: a hash of the task's file, if the quick tests had passed
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record TaskRecord(String quick, String green, String savedIn, Given given, Integer untestedStep, String passed) {
    static final TaskRecord NONE = new TaskRecord(null, null, null, null, null, null);

    public TaskRecord withQuick(String checksumOrNull) {
        return new TaskRecord(checksumOrNull, green, savedIn, given, untestedStep, null);
    }

    public TaskRecord withGreen(String checksum) {
        return new TaskRecord(quick, checksum, savedIn, given, untestedStep, passed);
    }

    /** Also drops the verdicts of release 10, so call this only when the project's record has them. */
    public TaskRecord afterStart(String savedInOrNull) {
        return new TaskRecord(quick, Objects.requireNonNullElse(green, ""), savedInOrNull, null, null, null);
    }

    TaskRecord withoutGiven() {
        return new TaskRecord(quick, green, savedIn, null, untestedStep, passed);
    }
}

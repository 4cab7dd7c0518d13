package brokerfromscratch.lab.course;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Map;
import java.util.Objects;

/**
 * What the progress file says about one task of labs 31 to 38. The first three components may be null.
 *
 * @param quick   the checksum of the answer, if its quick tests passed when they last ran
 * @param green   the checksum of the answer with which its step was last green; empty if it never was
 * @param savedIn the saved copy that has the learner's answer, while the project is at an earlier step
 * @param unknown the fields of another release, for {@link EarlierProgress}
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record TaskRecord(String quick, String green, String savedIn, @JsonAnySetter @JsonAnyGetter Map<String, Object> unknown) {
    static final TaskRecord NONE = new TaskRecord(null, null, null, Map.of());

    public TaskRecord withQuick(String checksumOrNull) {
        return new TaskRecord(checksumOrNull, green, savedIn, unknown);
    }

    public TaskRecord withGreen(String checksum) {
        return new TaskRecord(quick, checksum, savedIn, unknown);
    }

    public TaskRecord afterStart(String savedInOrNull) {
        return new TaskRecord(quick, Objects.requireNonNullElse(green, ""), savedInOrNull, unknown);
    }
}

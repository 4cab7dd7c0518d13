package brokerfromscratch.lab.classroom.deciding;

import brokerfromscratch.lab.tasks.TaskResult;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Optional;

/**
 * The tasks that earn points in a lab. A hand-in also has the tasks of all earlier labs, so a lab owns those that follow the lab
 * before it in the grade book:
 *
 * <pre>
 *   labs in the book   tasks that count in lab 33
 *   33                 those of labs 31 to 33
 *   31, 32, 33         those of lab 33
 * </pre>
 *
 * @param labBefore such as {@code 32-own-records}
 */
public record OwnedTasks(Optional<String> labBefore) {
    static final OwnedTasks ALL = new OwnedTasks(Optional.empty());

    boolean includes(TaskResult task) {
        return labBefore.map(lab -> task.lab().compareTo(LabRecord.numberOf(lab)) > 0).orElse(true);
    }

    /** A grade book stores the key {@code countsAfter}, which is empty if no lab comes before. */
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public static OwnedTasks fromStored(String countsAfter) {
        return new OwnedTasks(Optional.of(countsAfter).filter(lab -> !lab.isEmpty()));
    }

    @JsonValue
    String stored() {
        return labBefore.orElse("");
    }
}

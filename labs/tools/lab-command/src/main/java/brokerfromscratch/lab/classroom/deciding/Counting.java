package brokerfromscratch.lab.classroom.deciding;

import brokerfromscratch.lab.classroom.collecting.Submission;
import brokerfromscratch.lab.project.Pace;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.NullNode;
import java.util.List;

/** What earns the points of a lab. */
public enum Counting {
    /** No file of the lab has been tested yet. */
    UNDECIDED,
    TASKS,
    CHECKS;

    /**
     * Chooses for one of labs 31 to 38. The other labs have no tasks.
     *
     * @param option   {@code --tasks} or {@code --no-tasks}
     * @param earlier  what the grade book has for this lab
     * @param projects those that this run tests
     */
    public static Counting choose(Choice option, boolean hasInstructorsChecks, Counting earlier, List<Submission> projects) {
        if (option != Choice.NOT_MADE) {
            return option == Choice.YES ? TASKS : CHECKS;
        }
        if (hasInstructorsChecks) {
            return CHECKS;
        }
        if (earlier != UNDECIDED) {
            return earlier;
        }
        var taskByTask = projects.stream().filter(project -> project.work().record().pace() == Pace.TASKS).count();
        return 2 * taskByTask >= projects.size() ? TASKS : CHECKS;
    }

    /** A grade book stores the key {@code countsTasks}, which is null while the lab is undecided. */
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public static Counting fromStored(boolean countsTasks) {
        return countsTasks ? TASKS : CHECKS;
    }

    @JsonValue
    JsonNode stored() {
        return this == UNDECIDED ? NullNode.getInstance() : BooleanNode.valueOf(this == TASKS);
    }
}

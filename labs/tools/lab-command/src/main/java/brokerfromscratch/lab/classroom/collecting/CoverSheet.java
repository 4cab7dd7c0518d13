package brokerfromscratch.lab.classroom.collecting;

import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.classroom.common.TextFiles;
import brokerfromscratch.lab.project.Given;
import brokerfromscratch.lab.steps.LabFile;
import brokerfromscratch.lab.tasks.TaskResult;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The file {@code hand-in.json} in a hand-in file. RESULTS.md in labs/tools/lab-command describes it.
 *
 * @param given      the steps that {@code lab start --step} has filled in with the finished code
 * @param tasksGiven what {@code lab} gave for each task of labs 31 to 38. Anybody can edit it, so it may be any JSON, or null
 * @param tasks      their results on the sender's computer, or null. Grading doesn't read them
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record CoverSheet(int schema, String name, String lab, int edition, String version, String time, List<Integer> given,
        JsonNode tasksGiven, JsonNode tasks) {
    public static final String FILE = "hand-in.json";
    static final CoverSheet NONE = new CoverSheet(1, "", "", 0, "", "", List.of(), null, null);

    public CoverSheet {
        name = Objects.requireNonNullElse(name, "").strip();
        time = Objects.requireNonNullElse(time, "");
        given = given == null ? List.of() : List.copyOf(given);
    }

    public static CoverSheet of(String name, LabFile lab, List<Integer> given) {
        return new CoverSheet(1, name, lab.lab(), lab.edition(), Repository.version(),
            Instant.now().truncatedTo(ChronoUnit.SECONDS).toString(), given, null, null);
    }

    public CoverSheet withTasks(Map<String, Given> record, List<TaskResult> results) {
        return new CoverSheet(schema, name, lab, edition, version, time, given, TextFiles.JSON.valueToTree(record),
            TextFiles.JSON.valueToTree(results));
    }

    /** Returns the valid entries of {@link #tasksGiven}, and adds a note if there is anything else. */
    Map<String, Given> readTasksGiven(List<String> notes) {
        var record = new TreeMap<String, Given>();
        if (tasksGiven != null && !tasksGiven.isNull()) {
            tasksGiven.fieldNames().forEachRemaining(id -> Stream.of(Given.values())
                .filter(value -> value.name().equals(tasksGiven.get(id).asText())).forEach(value -> record.put(id, value)));
            if (!tasksGiven.isObject() || record.size() < tasksGiven.size()) {
                notes.add("The list of tasks in " + FILE + " is damaged, so our exact code may count as filled in.");
            }
        }
        return record;
    }
}

package brokerfromscratch.lab.classroom.deciding;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The choices that a lab keeps from one run to the next.
 *
 * @param homework true if files that were made for later labs count, too
 * @param teams    by person
 */
public record LabOptions(@JsonProperty("countsTasks") Counting counting, @JsonProperty("countsAfter") OwnedTasks ownedTasks,
        boolean homework, SortedMap<Integer, List<String>> teams) {
    static final LabOptions NONE = new LabOptions(Counting.UNDECIDED, OwnedTasks.ALL, false, new TreeMap<>());

    public LabOptions {
        counting = Objects.requireNonNullElse(counting, Counting.UNDECIDED);
    }
}

package brokerfromscratch.lab.course;

import brokerfromscratch.lab.RecordFile;
import brokerfromscratch.lab.Repository;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A night on call, as far as it has been played. It is saved in {@code .lab/night-so-far.json}, and moves to {@code night.json}
 * with its last repair, so a new night does not replace the last complete one until it is complete, too.
 *
 * @param seed    chooses the names, so an incident that was interrupted comes back unchanged
 * @param starts  how often the reader has begun the first incident that has no repair
 * @param repairs in the order of {@link #INCIDENTS}
 */
public record Night(long seed, int starts, List<Repair> repairs) {
    /** The words of its command. */
    public static final String COMMAND = "incident night";
    /** An easy, a medium and a hard one, in which the code of labs 27, 15 and 13 decides. */
    public static final List<String> INCIDENTS = List.of("busan", "durban", "mombasa");
    public static final String PASSED_FILE = "night.json";
    public static final String OPEN_FILE = "night-so-far.json";

    private static final ObjectMapper JSON = new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
        .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES);

    /**
     * An incident after its last green verdict. The texts are for the terminal and for the published page.
     *
     * @param effort  as in "after 12 min, with one hint"
     * @param price   what was lost or given up, and what is still wrong
     * @param sources the fingerprint of each lab whose code in the brokers was the learner's, by its number
     * @param called  of those labs, the classes that a broker has called
     */
    public record Repair(String name, String level, String title, String date, String effort, List<String> price,
            SortedMap<String, String> sources, SortedMap<String, List<String>> called) {
        /** Returns {@code AcksAll, LogCopy (lab 13); Election (lab 17)}, or an empty text. */
        public String calledInWords() {
            return called.entrySet().stream().map(lab -> "%s (lab %s)".formatted(String.join(", ", lab.getValue()), lab.getKey()))
                .collect(Collectors.joining("; "));
        }
    }

    /** Returns the last complete night. Empty if its file is missing or damaged. */
    public static Optional<Night> passed(Repository repository) {
        return read(repository.learner().resolve(PASSED_FILE)).filter(Night::isComplete);
    }

    /** Returns the night that was begun and not completed. Empty if its file is missing or damaged. */
    public static Optional<Night> open(Repository repository) {
        return read(repository.learner().resolve(OPEN_FILE)).filter(night -> !night.isComplete());
    }

    private static Optional<Night> read(Path file) {
        try {
            return Optional.ofNullable(JSON.readValue(file.toFile(), Night.class));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    public boolean isComplete() {
        return repairs.size() >= INCIDENTS.size();
    }

    /** Returns the night with this repair, which replaces an earlier one of the same incident. */
    public Night with(Repair repair) {
        var earlier = repairs.stream().filter(each -> !each.name().equals(repair.name()));
        return new Night(seed, 0, Stream.concat(earlier, Stream.of(repair)).toList());
    }

    /** Returns those of these labs in which no broker has called anything all night. */
    public List<String> idle(List<String> labs) {
        return labs.stream().filter(lab -> repairs.stream().noneMatch(repair -> repair.called().containsKey(lab))).toList();
    }

    /** Replaces the file in one step, because Ctrl-C is the normal way to interrupt a night. */
    public void save(Repository repository) throws IOException {
        var open = repository.learner().resolve(OPEN_FILE);
        RecordFile.replace(isComplete() ? open.resolveSibling(PASSED_FILE) : open,
            JSON.writerWithDefaultPrettyPrinter().writeValueAsString(this) + "\n");
        if (isComplete()) {
            RecordFile.delete(open);
        }
    }
}

package brokerfromscratch.lab.demo;

import brokerfromscratch.lab.RecordFile;
import brokerfromscratch.lab.Repository;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The last finale that has passed: the file {@code .lab/finale.json}, which {@code lab hand-in --publish} reads.
 *
 * @param sources the fingerprint of each lab whose code was the learner's, by its number
 * @param summary what the run has shown, and where the course's code stood in
 */
public record PassedFinale(String date, SortedMap<String, String> sources, List<String> summary, List<StoryPart> story) {
    public static final String FILE = "finale.json";

    private static final ObjectMapper JSON = new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
        .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES);

    /** Returns nothing if the file is missing or damaged. In both cases, another run writes it. */
    public static Optional<PassedFinale> read(Repository repository) {
        try {
            return Optional.ofNullable(JSON.readValue(file(repository).toFile(), PassedFinale.class));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    void write(Repository repository) throws IOException {
        RecordFile.replace(file(repository), JSON.writerWithDefaultPrettyPrinter().writeValueAsString(this) + "\n");
    }

    private static Path file(Repository repository) {
        return repository.learner().resolve(FILE);
    }
}

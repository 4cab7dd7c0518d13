package workbook.schemas;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.slf4j.LoggerFactory;

/**
 * What the records of {@code _schemas} add up to. Only {@link #replay} changes it. The format is our own:
 *
 * <pre>
 *   key                      value
 *   version/RANDOM           a {@link Version} in JSON; {@link SchemaText} explains its schema
 *   level/SUBJECT            a {@link Level}, or null. Without a subject, it is the default of all
 *   deleted/NUMBER/SUBJECT   SOFT or PERMANENT
 * </pre>
 *
 * <p>Compaction keeps the last record of a key, but among proposals the first one wins. So each has a key of its own.
 */
final class RegistryState {
    /** A deleted version keeps its number, and its id can still be looked up, because old records have it. */
    enum Deletion { NONE, SOFT, PERMANENT }

    private static final ObjectMapper JSON = new ObjectMapper();

    final Subjects subjects = new Subjects();
    private final Map<String, Level> levels = new HashMap<>();
    private final Map<String, Deletion> deletions = new HashMap<>();
    private final Map<String, String> meanings = new HashMap<>();               // by stored text
    private final Map<String, List<Version>> byMeaning = new HashMap<>();       // the first version of each spelling
    private boolean hasForeignRecords;

    static String newVersionKey() {
        return "version/" + UUID.randomUUID();
    }

    static String levelKey(String subject) {
        return "level/" + subject;
    }

    static String deletionKey(Version version) {
        return "deleted/" + version.version() + "/" + version.subject();
    }

    static String json(Version version) {
        return JSON.valueToTree(version).toString();
    }

    /** Skips a record that it cannot read. Each instance does the same, so they still agree. */
    void replay(String key, String value) {
        var kind = String.valueOf(key).split("/", 2)[0];
        hasForeignRecords |= kind.contains("\"keytype\"");
        try {
            switch (kind) {
                case "version" -> replayVersion(value);
                case "level" -> levels.put(key, value == null ? null : Level.valueOf(value));
                case "deleted" -> deletions.put(key, Deletion.valueOf(String.valueOf(value)));
                default -> throw new IllegalArgumentException("unknown key");
            }
        } catch (JsonProcessingException | IllegalArgumentException | Refusal e) {
            LoggerFactory.getLogger(Registry.class).warn("Skipping the record {} of {}: {}", key, Registry.TOPIC, e.getMessage());
        }
    }

    /**
     * Which proposals count must never change, because each later id depends on it. So two spellings of one schema keep their
     * two ids, and no limit may be added here.
     */
    private void replayVersion(String value) throws JsonProcessingException {
        var version = Optional.ofNullable(JSON.readValue(value, Version.class)).orElseThrow(IllegalArgumentException::new);
        if (version.schema().length() > SchemaText.MAX_CHARS) {
            throw new IllegalArgumentException("the schema is too long");
        }
        var text = SchemaText.ofStored(version.schema());
        var sorted = SchemaText.SORTED_JSON.writeValueAsString(SchemaText.SORTED_JSON.readValue(text.schema(), Object.class));
        // an invalid one would fail each later check of its subject
        var parsed = ParsedSchema.of(new SchemaText(text.references(), sorted), usedBy(text), true);
        if (subjects.replay(version) && !meanings.containsKey(version.schema())) {
            meanings.put(version.schema(), parsed.meaning());
            byMeaning.computeIfAbsent(meaning(version), any -> new ArrayList<>()).add(version);
        }
    }

    /** Returns a text that is equal for all spellings of this version's schema. */
    String meaning(Version version) {
        return meanings.getOrDefault(version.schema(), version.schema());
    }

    /** Returns one version for each stored spelling of a schema. They may be deleted. */
    List<Version> withMeaning(String meaning) {
        return byMeaning.getOrDefault(meaning, List.of());
    }

    /** Returns the schemas that a schema needs, directly or not. A reference is to an older record, so each follows its own. */
    List<String> usedBy(SchemaText text) {
        var used = new TreeMap<Integer, String>();                              // by id
        var open = new ArrayDeque<>(text.references());
        while (!open.isEmpty()) {
            var reference = open.remove();
            var version = subjects.versions(String.valueOf(reference.subject())).stream()
                .filter(each -> each.version() == reference.version()).findFirst()
                .orElseThrow(() -> Refusal.Code.INVALID_SCHEMA.because("There is no %s.", reference));
            if (!used.containsKey(version.id())) {
                var its = SchemaText.ofStored(version.schema());
                used.put(version.id(), its.schema());
                open.addAll(its.references());
            }
        }
        return List.copyOf(used.values());
    }

    /** True if Karapace or Confluent's registry has written to the topic. We would give out their ids a second time. */
    boolean hasForeignRecords() {
        return hasForeignRecords;
    }

    Optional<Level> level(String subject) {
        return Optional.ofNullable(levels.get(levelKey(subject)));
    }

    Deletion deletion(Version version) {
        return deletions.getOrDefault(deletionKey(version), Deletion.NONE);
    }

    List<Version> versions(String subject, boolean withSoftDeleted) {
        return subjects.versions(subject).stream()
            .filter(version -> deletion(version) == Deletion.NONE || withSoftDeleted && deletion(version) == Deletion.SOFT)
            .toList();
    }
}

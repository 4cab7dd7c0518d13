package workbook.schemas;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.Schema;
import workbook.schemas.Refusal.Code;

/** The schema of one request, after all checks that need no other version. The limits here never apply to a replay. */
final class Candidate {
    private static final int MAX_PROBLEMS = 100;

    private final RegistryState state;
    private final WorkLimit limit = new WorkLimit();
    private final List<String> used;
    private final ParsedSchema parsed;
    private final String meaning;

    /** @param written its references must name versions that exist */
    Candidate(SchemaText written, RegistryState state) {
        this.state = state;
        var text = written.compact();
        used = state.usedBy(text);
        used.forEach(limit::countParsing);
        try {
            var unchecked = ParsedSchema.of(text, used, false).schema();
            withinStack(() -> limit.countDefaults(unchecked));
            parsed = ParsedSchema.of(text, used, true);
        } catch (Refusal invalid) {
            throw ParsedSchema.withLine(invalid, written.schema());
        }
        meaning = parsed.meaning();
    }

    /** Returns the version that has this schema: with exactly this text if there is one, and otherwise with the lowest id. */
    Optional<Version> among(List<Version> versions) {
        var stored = parsed.text().stored();
        return versions.stream().filter(version -> state.meaning(version).equals(meaning))
            .min(Comparator.comparing((Version version) -> !version.schema().equals(stored)).thenComparing(Version::id)
                .thenComparing(version -> -version.version()));
    }

    /** Returns the text to propose. If any subject has this schema, it is that spelling, so the schema keeps its id. */
    String spelling(boolean normalize) {
        return among(state.withMeaning(meaning)).map(Version::schema)
            .orElseGet(() -> (normalize ? parsed.normalized(used) : parsed.text()).stored());
    }

    /** Returns why this schema may not follow these versions, or nothing. */
    List<String> problems(Level level, List<Version> history) {
        var counted = level == Level.NONE ? List.<Version>of()
            : history.subList(level.isTransitive() ? 0 : Math.max(0, history.size() - 1), history.size());
        var earlier = counted.stream().map(this::parse).toList();
        var problems = new ArrayList<String>();
        withinStack(() -> {
            earlier.forEach(old -> limit.countComparison(parsed.schema(), old));
            Evolution.problems(level, parsed.schema(), earlier)
                .forEach(problem -> problems.add(problem.getType() + " (" + problem.getMessage() + ")"));
            earlier.forEach(old -> problems.addAll(LogicalTypeChanges.between(parsed.schema(), old)));
        });
        return problems.stream().distinct().limit(MAX_PROBLEMS).toList();
    }

    private Schema parse(Version version) {
        var text = SchemaText.ofStored(version.schema());
        var ofVersion = state.usedBy(text);
        Stream.concat(ofVersion.stream(), Stream.of(text.schema())).forEach(limit::countParsing);
        return ParsedSchema.of(text, ofVersion, false).schema();
    }

    private static void withinStack(Runnable walk) {
        try {
            walk.run();
        } catch (StackOverflowError e) {
            throw WorkLimit.exceeded();
        } catch (AvroRuntimeException e) {           // for example, a field matches one by its name and another by an alias
            throw Code.INVALID_SCHEMA.because("Avro cannot compare this schema: %.500s", e.getMessage());
        }
    }
}

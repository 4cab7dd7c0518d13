package workbook.schemas;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.avro.Schema;
import org.apache.avro.SchemaCompatibility;
import org.apache.avro.util.internal.Accessor;
import workbook.schemas.Refusal.Code;

/**
 * Refuses a request before Avro's library would work on it for too long. The library cannot be interrupted, and a small schema
 * can keep it busy for hours: if each of 26 records uses the one before twice, one mismatch in the first is listed 2^25 times.
 * So this class takes the same steps first, and only counts them. Each request has its own instance.
 */
final class WorkLimit {
    private static final long MAX_STEPS = 20_000_000;         // in a request; this limits its time
    private static final long MAX_STEPS_OF_A_PAIR = 2_000_000;     // for one reader and one writer; this limits the memory
    private static final int STEPS_OF_A_PROBLEM = 4;          // it stays in memory, with its message and its place
    private static final int CHARS_IN_A_STEP = 10;

    private final Map<Schema, Map<Schema, Long>> problems = new IdentityHashMap<>();       // by reader and writer
    private final Set<Schema> withCountedDefaults = Collections.newSetFromMap(new IdentityHashMap<>());
    private long steps;
    private long lastStep = MAX_STEPS;

    private void count(long more) {
        steps += more;
        if (steps > lastStep) {
            throw exceeded();
        }
    }

    static Refusal exceeded() {
        return Code.SCHEMA_TOO_LARGE.because("Checking this schema would take too long. Use fewer nested records or branches of "
            + "unions, or a level that compares it with fewer versions.");
    }

    void countParsing(String text) {
        count(text.length() / CHARS_IN_A_STEP);
    }

    /** Counts the steps in which the parser checks all defaults. */
    void countDefaults(Schema schema) {
        if (withCountedDefaults.add(schema)) {
            switch (schema.getType()) {
                case RECORD -> schema.getFields().forEach(field -> {
                    countValue(field.schema(), Accessor.defaultValue(field));
                    countDefaults(field.schema());
                });
                case UNION -> schema.getTypes().forEach(this::countDefaults);
                case ARRAY -> countDefaults(schema.getElementType());
                case MAP -> countDefaults(schema.getValueType());
                default -> { }
            }
        }
    }

    private void countValue(Schema schema, JsonNode value) {
        count(1);
        if (value != null && value.isContainerNode()) {
            switch (schema.getType()) {
                case RECORD -> schema.getFields().forEach(field ->
                    countValue(field.schema(), value.has(field.name()) ? value.get(field.name()) : Accessor.defaultValue(field)));
                case UNION -> schema.getTypes().forEach(branch -> countValue(branch, value));
                case ARRAY -> value.forEach(item -> countValue(schema.getElementType(), item));
                case MAP -> value.forEach(item -> countValue(schema.getValueType(), item));
                default -> { }
            }
        }
    }

    /** Counts the steps of {@link SchemaCompatibility} in both directions. */
    void countComparison(Schema one, Schema other) {
        countReading(one, other);
        countReading(other, one);
    }

    private void countReading(Schema reader, Schema writer) {
        lastStep = Math.min(MAX_STEPS, steps + MAX_STEPS_OF_A_PAIR);
        problems(reader, writer);
        problems.clear();
        lastStep = MAX_STEPS;
    }

    /** Returns at least the number of problems that Avro lists. Like Avro, it remembers each pair, and assumes 0 for a cycle. */
    private long problems(Schema reader, Schema writer) {
        count(1);
        var ofReader = problems.computeIfAbsent(reader, any -> new IdentityHashMap<>(2));
        if (ofReader.putIfAbsent(writer, 0L) == null) {
            count(2);
            ofReader.put(writer, problemsOfNewPair(reader, writer));
        }
        return ofReader.get(writer);
    }

    private long problemsOfNewPair(Schema reader, Schema writer) {
        if (reader.isUnion()) {
            var written = writer.isUnion() ? writer.getTypes().stream() : Stream.of(writer);
            return joined(written.map(each -> reader.getTypes().stream().mapToLong(branch -> problems(branch, each))
                .min().orElse(1) == 0 ? 0 : problem()));
        }
        if (writer.isUnion()) {
            return joined(writer.getTypes().stream().map(branch -> problems(reader, branch)));
        }
        if (reader.getType() != writer.getType()) {
            return problem();
        }
        var ofName = reader.getName().equals(writer.getName()) ? 0 : problem();
        return ofName + switch (reader.getType()) {
            case RECORD -> joined(reader.getFields().stream().map(field -> problemsOfField(field, writer)));
            case ARRAY -> problems(reader.getElementType(), writer.getElementType());
            case MAP -> problems(reader.getValueType(), writer.getValueType());
            case FIXED -> reader.getFixedSize() == writer.getFixedSize() ? 0 : problem();
            case ENUM -> {
                count(reader.getEnumSymbols().size() + writer.getEnumSymbols().size());
                yield writer.getEnumSymbols().stream().allMatch(reader::hasEnumSymbol) ? 0 : problem();
            }
            default -> 0;
        };
    }

    private long problemsOfField(Schema.Field field, Schema writer) {
        count(1 + field.aliases().size());
        var written = SchemaCompatibility.lookupWriterField(writer, field);
        return written != null ? problems(field.schema(), written.schema()) : field.hasDefaultValue() ? 0 : problem();
    }

    /** Avro copies the list of problems for each part that it adds. */
    private long joined(Stream<Long> parts) {
        var sum = 0L;
        for (var part : parts.toList()) {
            sum += part;
            count(sum / 50);
        }
        count(sum);
        return sum;
    }

    private long problem() {
        count(STEPS_OF_A_PROBLEM);
        return 1;
    }
}

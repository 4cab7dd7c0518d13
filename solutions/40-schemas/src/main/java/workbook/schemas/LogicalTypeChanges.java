package workbook.schemas;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.apache.avro.SchemaCompatibility;

/**
 * Finds values whose bytes stay readable, but mean something else: milliseconds become microseconds, or a decimal gets another
 * scale. Avro's checker does not look at logical types. Adding or removing one changes no value, except for a decimal.
 */
final class LogicalTypeChanges {
    private static final String PLAIN = "no logical type";

    private final Map<Schema, Set<Schema>> seen = new IdentityHashMap<>();
    private final Set<String> found = new LinkedHashSet<>();

    private LogicalTypeChanges() {}

    /** Returns a sentence for each. Either schema may have the alias that connects two fields, so each is the reader once. */
    static Set<String> between(Schema candidate, Schema old) {
        var changes = new LogicalTypeChanges();
        changes.compare(candidate, old, "the value");
        if (changes.found.isEmpty()) {
            changes.compare(old, candidate, "the value");
        }
        return changes.found;
    }

    private void compare(Schema reader, Schema writer, String name) {
        if (!seen.computeIfAbsent(reader, any -> Collections.newSetFromMap(new IdentityHashMap<>(2))).add(writer)) {
            return;
        }
        if (writer.isUnion()) {
            writer.getTypes().forEach(branch -> compare(reader, branch, name));
        } else if (reader.isUnion()) {
            reader.getTypes().stream().filter(branch -> isSameKind(branch, writer)).findFirst()
                .or(() -> reader.getTypes().stream().filter(branch -> isPromotion(branch, writer)).findFirst())
                .ifPresent(branch -> compare(branch, writer, name));
        } else if (isSameKind(reader, writer) || isPromotion(reader, writer)) {
            compareParts(reader, writer, name);
        }
    }

    private void compareParts(Schema reader, Schema writer, String name) {
        switch (reader.getType()) {
            case RECORD -> reader.getFields().forEach(field -> {
                var written = SchemaCompatibility.lookupWriterField(writer, field);
                if (written != null) {
                    compare(field.schema(), written.schema(), field.name());
                }
            });
            case ARRAY -> compare(reader.getElementType(), writer.getElementType(), name);
            case MAP -> compare(reader.getValueType(), writer.getValueType(), name);
            default -> {
                var read = meaning(reader);
                var written = meaning(writer);
                var isOnlyALabel = (read.equals(PLAIN) || written.equals(PLAIN)) && !(read + written).contains("decimal");
                if (!read.equals(written) && !isOnlyALabel) {
                    found.add("LOGICAL_TYPE_MISMATCH (%s: %s is read as %s)".formatted(name, written, read));
                }
            }
        }
    }

    private static boolean isSameKind(Schema reader, Schema writer) {
        return reader.getType() == writer.getType() && SchemaCompatibility.schemaNameEquals(reader, writer);
    }

    /** Only these promotions are between types that can have a logical type. */
    private static boolean isPromotion(Schema reader, Schema writer) {
        return Set.of("int long", "bytes string", "string bytes").contains(writer.getType().getName() + " " + reader.getName());
    }

    private static String meaning(Schema schema) {
        if (schema.getLogicalType() instanceof LogicalTypes.Decimal decimal) {
            return "decimal with scale " + decimal.getScale();
        }
        return schema.getLogicalType() == null ? PLAIN : schema.getLogicalType().getName();
    }
}

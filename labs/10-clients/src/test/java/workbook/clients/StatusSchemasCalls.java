package workbook.clients;

import brokerfromscratch.testkit.random.OneOf;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The random calls of step 4. They change the schemas of a reader and of a writer, which begin without fields. */
public final class StatusSchemasCalls {
    private final List<Map<String, String>> types = List.of(new TreeMap<>(), new TreeMap<>());
    private final List<Set<String>> required = List.of(new TreeSet<>(), new TreeSet<>());

    public void field(@OneOf({"reader", "writer"}) String schema, @OneOf({"a", "b", "c"}) String name,
            @OneOf({"integer", "number", "string"}) String type, boolean isRequired) {
        var side = schema.equals("reader") ? 0 : 1;
        types.get(side).put(name, "'" + name + "': {'type': '" + type + "'}");
        required.get(side).remove("'" + name + "'");
        if (isRequired) {
            required.get(side).add("'" + name + "'");
        }
    }

    public boolean canRead(boolean readerAllowsOtherFields) {
        return StatusSchemas.canRead(schema(0, readerAllowsOtherFields), schema(1, !readerAllowsOtherFields));
    }

    private JsonSchema schema(int side, boolean others) {
        return new JsonSchema(("{'properties': {" + String.join(", ", types.get(side).values()) + "}, 'required': "
            + required.get(side) + ", 'additionalProperties': " + others + "}").replace('\'', '"'));
    }
}

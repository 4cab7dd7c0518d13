package workbook.clients;

import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.SpecificationVersion;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.serialization.Deserializer;

/** A JSON Schema for objects whose fields each have one simple type. A library does the validation. */
public final class JsonSchema {
    /** The library's factory for schemas. Despite its name, it is not a server. */
    private static final SchemaRegistry PARSER = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12,
        parser -> parser.schemaRegistryConfig(SchemaRegistryConfig.builder().locale(Locale.ENGLISH).build()));

    private final Schema schema;

    /** Parses the text of a schema. */
    public JsonSchema(String text) {
        this.schema = PARSER.getSchema(text);
    }

    /** Returns the type of each field in {@code properties}: string, boolean, number or integer. */
    public Map<String, String> types() {
        var types = new TreeMap<String, String>();
        schema.getSchemaNode().path("properties").forEachEntry((name, field) -> types.put(name, field.path("type").asText()));
        return types;
    }

    /** Returns the fields that each object must have. */
    public Set<String> required() {
        var names = new TreeSet<String>();
        schema.getSchemaNode().path("required").forEach(name -> names.add(name.asText()));
        return names;
    }

    /** Returns false if the schema has {@code "additionalProperties": false}. */
    public boolean allowsOtherFields() {
        return schema.getSchemaNode().path("additionalProperties").asBoolean(true);
    }

    /** Returns why this schema rejects a text; an empty list if it accepts it. */
    public List<String> problems(String json) {
        try {
            return schema.validate(json, InputFormat.JSON).stream()
                .map(error -> (error.getInstanceLocation() + " " + error.getMessage()).strip()).toList();
        } catch (UncheckedIOException e) {
            return List.of("this is not JSON");
        }
    }

    /** Returns a deserializer that throws for each value that this schema rejects. */
    public Deserializer<String> deserializer() {
        return (topic, bytes) -> bytes == null ? null : requireValid(new String(bytes, StandardCharsets.UTF_8));
    }

    private String requireValid(String json) {
        var problems = problems(json);
        if (!problems.isEmpty()) {
            throw new SerializationException(String.join("; ", problems));
        }
        return json;
    }

    @Override
    public String toString() {
        return schema.getSchemaNode().toString();
    }
}

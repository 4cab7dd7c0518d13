package workbook.schemas;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.nio.charset.StandardCharsets;
import java.util.List;
import workbook.schemas.Refusal.Code;

/**
 * A schema as a client writes it, and the versions that it refers to.
 *
 * <p>An id stands for both, so {@link Subjects} gets them as one text. Without references, that is the schema itself. Otherwise
 * it is <code>{"references":[…],"schema":"…"}</code>, which is not a valid schema, so the two forms cannot be confused.
 */
public record SchemaText(List<Reference> references, String schema) {
    static final int MAX_CHARS = 100_000;

    /** Reads standard JSON, and writes it without blanks and with sorted keys. */
    static final ObjectMapper SORTED_JSON = JsonMapper.builder().enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
        .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS, DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS).build();

    private static final String WITH_REFERENCES = "{\"references\":[";
    private static final String BYTE_ORDER_MARK = Character.toString(0xfeff);

    public SchemaText {
        references = List.copyOf(references);
    }

    public SchemaText(String schema) {
        this(List.of(), schema);
    }

    /** Takes the text of a {@link Version} apart. A schema may have a property "references", too, but then it has a type. */
    public static SchemaText ofStored(String stored) {
        try {
            var hasReferences = stored.startsWith(WITH_REFERENCES) && !SORTED_JSON.readTree(stored).has("type");
            return hasReferences ? SORTED_JSON.readValue(stored, SchemaText.class) : new SchemaText(stored);
        } catch (JsonProcessingException e) {
            throw Code.INVALID_SCHEMA.because("The stored schema is damaged: %s", e.getOriginalMessage());
        }
    }

    /** Returns the text for a {@link Version}. */
    String stored() {
        return references.isEmpty() ? schema : SORTED_JSON.valueToTree(this).toString();
    }

    /** Returns the same schema without its layout: no blanks, comments or byte order mark, and with sorted keys. */
    SchemaText compact() {
        try {
            var json = SORTED_JSON.readerFor(Object.class).with(JsonReadFeature.ALLOW_JAVA_COMMENTS)
                .readValue(schema.startsWith(BYTE_ORDER_MARK) ? schema.substring(1) : schema);
            return new SchemaText(references, SORTED_JSON.writeValueAsString(json)).storable();
        } catch (JsonProcessingException e) {
            throw Code.INVALID_SCHEMA.because("The schema is not JSON%s: %s",
                e.getLocation() == null ? "" : ", in line " + e.getLocation().getLineNr(), e.getOriginalMessage());
        }
    }

    private SchemaText storable() {
        var stored = stored();
        if (stored.length() > MAX_CHARS) {
            throw Code.SCHEMA_TOO_LARGE.because("The schema has more than %d characters, even without blanks.", MAX_CHARS);
        }
        if (!survivesUtf8(stored)) {
            throw Code.INVALID_SCHEMA.because("The schema has half of a surrogate pair, which UTF-8 cannot store.");
        }
        return this;
    }

    static boolean survivesUtf8(String text) {
        return StandardCharsets.UTF_8.newEncoder().canEncode(text);
    }
}

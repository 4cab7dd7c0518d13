package workbook.schemas;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import java.nio.charset.StandardCharsets;
import java.security.NoSuchAlgorithmException;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.StreamSupport;
import org.apache.avro.Schema;
import org.apache.avro.SchemaNormalization;
import workbook.schemas.Refusal.Code;

/**
 * What Avro's parser makes of a text. Many spellings give the same schema, such as {@code "string"} and
 * <code>{"type": "string"}</code>, or a full name and a name with a namespace.
 */
record ParsedSchema(SchemaText text, Schema schema) {
    private static final Pattern CULPRIT =
        Pattern.compile("(?:(?:schema|name|in|character|redefine|symbol): |for field |Duplicate field )\"?([^\\s\":]+)");

    /** @param used the schemas that it refers to, each one after those that it uses itself */
    static ParsedSchema of(SchemaText text, List<String> used, boolean checksDefaults) {
        try {
            var parser = new Schema.Parser().setValidateDefaults(checksDefaults);
            used.forEach(parser::parse);
            return new ParsedSchema(text, parser.parse(text.schema()));
        } catch (RuntimeException e) {             // Avro's parser throws several kinds
            var isUnknownName = String.valueOf(e.getMessage()).contains("UnresolvedSchema");    // Avro does not say which
            throw Code.INVALID_SCHEMA.because("Invalid Avro schema: %.500s",
                isUnknownName ? "Undefined schema: " + text.schema() : e.getMessage());
        } catch (StackOverflowError e) {
            throw Code.INVALID_SCHEMA.because("The schema is nested too deeply.");
        }
    }

    /** Avro's messages have no line. So this adds the lines of the client's text that have the word that a message names. */
    static Refusal withLine(Refusal invalid, String written) {
        var culprit = CULPRIT.matcher(invalid.getMessage().substring(invalid.getMessage().indexOf(':') + 1));
        if (invalid.httpStatus() != 422 || !culprit.find()) {
            return invalid;
        }
        var name = culprit.group(1);
        var quoted = Pattern.compile("\"(%s|%s)\"".formatted(Pattern.quote(name),
            Pattern.quote(name.substring(name.lastIndexOf('.') + 1))));
        var lines = written.lines().toList();
        var found = IntStream.range(0, lines.size()).filter(index -> quoted.matcher(lines.get(index)).find())
            .limit(5).mapToObj(index -> "" + (index + 1)).toList();
        return found.isEmpty() ? invalid
            : Code.INVALID_SCHEMA.because("%s (see line %s)", invalid.getMessage(), String.join(" or ", found));
    }

    /** Returns a digest that is equal for all spellings. Unlike Avro's canonical form, it covers defaults and properties. */
    String meaning() {
        var references = text.references().stream().map(Reference::toString).sorted().toList();
        try {
            var json = canonical("", SchemaText.SORTED_JSON.readTree(schema.toString())).toString() + references;
            return HexFormat.of().formatHex(SchemaNormalization.fingerprint("SHA-256", json.getBytes(StandardCharsets.UTF_8)));
        } catch (JsonProcessingException | RuntimeException | StackOverflowError tooDeep) {
            return text.stored();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("broken invariant: each JDK has SHA-256", e);
        }
    }

    /** Sorts keys and aliases, and writes 1.0 as 1. All parts of a default have its key. */
    private static JsonNode canonical(String key, JsonNode node) {
        if (node.isObject()) {
            var sorted = new TreeMap<String, JsonNode>();
            node.properties().forEach(each ->
                sorted.put(each.getKey(), canonical(key.equals("default") ? key : each.getKey(), each.getValue())));
            return SchemaText.SORTED_JSON.createObjectNode().setAll(sorted);
        }
        if (node instanceof ArrayNode array) {
            var items = StreamSupport.stream(array.spliterator(), false)
                .map(item -> canonical(key.equals("default") ? key : "", item));
            return array.arrayNode()
                .addAll((key.equals("aliases") ? items.sorted(Comparator.comparing(JsonNode::toString)) : items).toList());
        }
        return node.isNumber() ? DecimalNode.valueOf(node.decimalValue().stripTrailingZeros()) : node;
    }

    /** Returns the schema in the spelling of Avro's library. The types of other subjects remain names. */
    @SuppressWarnings("deprecation")               // Avro's SchemaFormatter cannot leave types out
    SchemaText normalized(List<String> used) {
        var parser = new Schema.Parser();
        used.forEach(parser::parse);
        return new SchemaText(text.references(), schema.toString(parser.getTypes().values(), false)).compact();
    }
}

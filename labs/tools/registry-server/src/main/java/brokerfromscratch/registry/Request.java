package brokerfromscratch.registry;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.javalin.http.Context;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import workbook.schemas.Level;
import workbook.schemas.Reference;
import workbook.schemas.Refusal.Code;
import workbook.schemas.Registry;
import workbook.schemas.SchemaText;

/**
 * Reads the path, the parameters and the body of a request. A parameter or a field that the registry would ignore is refused,
 * unless its value asks for nothing: clients send many of them as {@code false}, null or empty.
 */
record Request(Context call) {
    static final String MEDIA_TYPE = "application/vnd.schemaregistry.v1+json";
    private static final Pattern JSON_TYPE = Pattern.compile("application/(.*json|octet-stream)\\s*(;.*)?");
    private static final ObjectMapper JSON = new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
    private static final String ALL_CONTEXTS = ":*:";

    Request allowing(List<String> parameters) {
        call.queryParamMap().forEach((name, values) -> {
            if (values.stream().distinct().count() > 1) {
                throw Code.UNPROCESSABLE.because("The parameter \"%s\" has several values.", name);
            }
            if (!parameters.contains(name) && !values.stream().allMatch(value -> value.matches("(?i)|false"))) {
                throw Code.UNPROCESSABLE.because("This registry does not support the parameter \"%s\" here, only %s.",
                    name, parameters);
            }
        });
        return this;
    }

    String subject() {
        var subject = call.pathParamMap().getOrDefault("subject", Registry.ALL_SUBJECTS);
        if (subject.indexOf(0xfffd) >= 0) {                   // it replaces bytes that cannot be decoded
            throw Code.INVALID_SUBJECT.because("The subject is not UTF-8.");
        }
        return subject;
    }

    int id() {
        try {
            return Integer.parseInt(call.pathParam("id"));
        } catch (NumberFormatException e) {
            throw Code.NOT_FOUND.because("The id of a schema is a number.");
        }
    }

    int version() {
        var text = call.pathParamMap().getOrDefault("version", "latest");
        if (text.equals("latest") || text.equals("-1")) {
            return Registry.LATEST;
        }
        if (!text.matches("[1-9]\\d{0,9}") || Long.parseLong(text) > Integer.MAX_VALUE) {
            throw Code.INVALID_VERSION.because("A version is a number from 1 on, or \"latest\".");
        }
        return Integer.parseInt(text);
    }

    // ---- parameters ----

    boolean flag(String name) {
        return flag(name, false);
    }

    boolean flag(String name, boolean otherwise) {
        var text = parameter(name);
        if (!text.matches("(?i)|true|false")) {
            throw Code.UNPROCESSABLE.because("The parameter \"%s\" is true or false.", name);
        }
        return text.isEmpty() ? otherwise : Boolean.parseBoolean(text);
    }

    String subjectPrefix() {
        var prefix = parameter("subjectPrefix");
        return prefix.startsWith(ALL_CONTEXTS) ? prefix.substring(ALL_CONTEXTS.length()) : prefix;
    }

    /** Applies {@code offset} and {@code limit}. A limit below 1 means none. */
    <T> List<T> page(Stream<T> all) {
        var limit = number("limit");
        return all.skip(Math.max(0, number("offset"))).limit(limit > 0 ? limit : Long.MAX_VALUE).toList();
    }

    private long number(String name) {
        if (!parameter(name).matches("(-?\\d{1,18})?")) {
            throw Code.UNPROCESSABLE.because("The parameter \"%s\" is a number.", name);
        }
        return parameter(name).isEmpty() ? 0 : Long.parseLong(parameter(name));
    }

    private String parameter(String name) {
        return Objects.requireNonNullElse(call.queryParam(name), "");
    }

    // ---- the body ----

    SchemaText schema() {
        var body = body();
        if (!body.path("schema").isTextual()) {
            throw Code.UNPROCESSABLE.because("The request needs the field \"schema\", with the schema as a string.");
        }
        if (!asksNothing(body.path("schemaType")) && !body.get("schemaType").asText().equals("AVRO")) {
            throw Code.UNPROCESSABLE.because("This registry takes only Avro schemas.");
        }
        if (Stream.of("id", "version").map(body::path).anyMatch(field -> !asksNothing(field))) {
            throw Code.NOT_PERMITTED.because("This registry chooses the id and the version itself. Remove those fields.");
        }
        var isOwnSubject = body.path("subject").asText().equals(subject());
        requireOnly(body, List.of("schema", "schemaType", "references", isOwnSubject ? "subject" : "schema"));
        return new SchemaText(references(body.path("references")), body.get("schema").asText());
    }

    private static List<Reference> references(JsonNode list) {
        var references = new ArrayList<Reference>();
        for (var each : list.isArray() || asksNothing(list) ? list : List.of(list)) {
            if (!list.isArray() || !each.path("name").isTextual() || !each.path("subject").isTextual()
                    || !each.path("version").isInt()) {
                throw Code.UNPROCESSABLE.because("\"references\" is a list, and each has a name, a subject and a version.");
            }
            references.add(new Reference(each.get("name").asText(), each.get("subject").asText(), each.get("version").asInt()));
        }
        return references;
    }

    Level level() {
        var body = body();
        requireOnly(body, List.of("compatibility"));
        try {
            return Level.valueOf(body.path("compatibility").asText().toUpperCase(Locale.ROOT));
        } catch (IllegalArgumentException e) {
            throw Code.INVALID_LEVEL.because("The field \"compatibility\" must be one of %s.", Arrays.toString(Level.values()));
        }
    }

    private static void requireOnly(JsonNode body, List<String> fields) {
        body.properties().stream().filter(each -> !fields.contains(each.getKey()) && !asksNothing(each.getValue())).findFirst()
            .ifPresent(field -> {
                throw Code.UNPROCESSABLE.because("This registry does not support the field \"%s\" here.", field.getKey());
            });
    }

    private static boolean asksNothing(JsonNode value) {
        if (value.isContainerNode()) {
            return StreamSupport.stream(value.spliterator(), false).allMatch(Request::asksNothing);
        }
        return value.isTextual() ? value.asText().isEmpty() : value.asLong() <= 0;
    }

    /** Jackson finds the encoding itself, and rejects bytes that are not valid in it. */
    private JsonNode body() {
        if (call.contentType() != null && !JSON_TYPE.matcher(call.contentType()).matches()) {
            throw Code.UNSUPPORTED_MEDIA_TYPE.because("Send the header Content-Type: %s", MEDIA_TYPE);
        }
        try {
            return JSON.readTree(call.bodyAsBytes());
        } catch (IOException e) {
            throw Code.UNPROCESSABLE.because("The request is not JSON: %s",
                e instanceof JsonProcessingException ofJson ? ofJson.getOriginalMessage() : e.getMessage());
        }
    }
}

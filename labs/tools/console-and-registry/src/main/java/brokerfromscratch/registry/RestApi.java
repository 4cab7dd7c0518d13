package brokerfromscratch.registry;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.javalin.Javalin;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.Handler;
import io.javalin.http.HttpResponseException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import workbook.schemas.Level;
import workbook.schemas.Refusal;
import workbook.schemas.Refusal.Code;
import workbook.schemas.Registry;
import workbook.schemas.Version;

/** The REST interface that the clients of Confluent's registry expect, for Avro. It listens on loopback only. */
final class RestApi implements AutoCloseable {
    private static final String LOOPBACK = "127.0.0.1";
    private static final int MAX_REQUEST_BYTES = 1_000_000;
    private static final String MEDIA_TYPE = "application/vnd.schemaregistry.v1+json";
    private static final Pattern JSON_TYPE = Pattern.compile("application/(.*json|octet-stream)\\s*(;.*)?");
    private static final Pattern OWN_HOST = Pattern.compile("(127\\.0\\.0\\.1|localhost)(:\\d+)?");
    private static final ObjectMapper JSON = new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    private final Registry registry;
    private final Javalin server;

    RestApi(Registry registry, int port) {
        this.registry = registry;
        this.server = Javalin.create(config -> {
            config.http.maxRequestSize = MAX_REQUEST_BYTES;
            config.routes.before(RestApi::guard);
            subjects(config.routes);
            schemas(config.routes);
            compatibility(config.routes);
            config.routes.exception(Refusal.class, (e, call) -> error(call, e.httpStatus(), e.code(), e.getMessage()));
            config.routes.exception(HttpResponseException.class,
                (e, call) -> error(call, e.getStatus(), e.getStatus(), e.getMessage()));
            config.routes.exception(Exception.class, (e, call) -> error(call, 500, 500, e.toString()));
        }).start(LOOPBACK, port);
    }

    String url() {
        return "http://" + LOOPBACK + ":" + server.port();
    }

    private void subjects(RoutesConfig routes) {
        routes.get("/subjects", json(call -> registry.all(deleted(call)).stream().map(Version::subject).distinct().toList()));
        routes.post("/subjects/{subject}", json(call -> registry.find(subject(call), schema(call), deleted(call))));
        routes.delete("/subjects/{subject}", json(call -> numbers(registry.delete(subject(call), flag(call, "permanent")))));
        routes.get("/subjects/{subject}/versions", json(call -> numbers(registry.versions(subject(call), deleted(call)))));
        routes.post("/subjects/{subject}/versions",
            json(call -> Map.of("id", registry.register(subject(call), schema(call)).id())));
        routes.get("/subjects/{subject}/versions/{version}", json(this::version));
        routes.get("/subjects/{subject}/versions/{version}/schema", call -> send(call, version(call).schema()));
        routes.delete("/subjects/{subject}/versions/{version}",
            json(call -> registry.delete(subject(call), number(call), flag(call, "permanent")).version()));
    }

    private void schemas(RoutesConfig routes) {
        routes.get("/schemas/types", json(call -> List.of("AVRO")));
        routes.get("/schemas/ids/{id}", json(call -> Map.of("schema", registry.schema(id(call)))));
        routes.get("/schemas/ids/{id}/schema", call -> send(call, registry.schema(id(call))));
        routes.get("/schemas/ids/{id}/subjects", json(call -> uses(call).stream().map(Version::subject).distinct().toList()));
        routes.get("/schemas/ids/{id}/versions",
            json(call -> uses(call).stream().map(use -> Map.of("subject", use.subject(), "version", use.version())).toList()));
    }

    private void compatibility(RoutesConfig routes) {
        for (var path : List.of("/compatibility/subjects/{subject}/versions",
                "/compatibility/subjects/{subject}/versions/{version}")) {
            routes.post(path, json(call -> {
                var problems = registry.problems(subject(call), number(call), schema(call));
                return problems.isEmpty() ? Map.of("is_compatible", true) : Map.of("is_compatible", false, "messages", problems);
            }));
        }
        for (var path : List.of("/config", "/config/{subject}")) {
            routes.get(path,
                json(call -> Map.of("compatibilityLevel", registry.level(subject(call), flag(call, "defaultToGlobal")))));
            routes.put(path, json(call -> setLevel(call, level(call))));
            routes.delete(path, json(call -> setLevel(call, null)));
        }
    }

    private Version version(Context call) {
        return registry.version(subject(call), number(call), deleted(call));
    }

    private List<Version> uses(Context call) {
        var id = id(call);
        return registry.all(deleted(call)).stream().filter(version -> version.id() == id).toList();
    }

    private Map<String, Level> setLevel(Context call, Level level) {
        registry.setLevel(subject(call), level);
        return Map.of("compatibility", level != null ? level : registry.level(Registry.ALL_SUBJECTS, true));
    }

    /** Refuses the pages of other sites in the user's browser. They send an Origin, or their own name as the Host. */
    private static void guard(Context call) {
        if (call.header("Origin") != null || !OWN_HOST.matcher(String.valueOf(call.header("Host"))).matches()) {
            throw Code.FORBIDDEN.because("The registry answers only programs on this machine, at 127.0.0.1 or localhost.");
        }
    }

    private static String subject(Context call) {
        return call.pathParamMap().getOrDefault("subject", Registry.ALL_SUBJECTS);
    }

    private static int id(Context call) {
        try {
            return Integer.parseInt(call.pathParam("id"));
        } catch (NumberFormatException e) {
            throw Code.NOT_FOUND.because("The id of a schema is a number.");
        }
    }

    private static int number(Context call) {
        var text = call.pathParamMap().getOrDefault("version", "latest");
        if (text.equals("latest") || text.equals("-1")) {
            return Registry.LATEST;
        }
        if (!text.matches("[1-9]\\d{0,9}") || Long.parseLong(text) > Integer.MAX_VALUE) {
            throw Code.INVALID_VERSION.because("A version is a number from 1 on, or \"latest\".");
        }
        return Integer.parseInt(text);
    }

    private static boolean deleted(Context call) {
        return flag(call, "deleted");
    }

    private static boolean flag(Context call, String name) {
        return Boolean.parseBoolean(call.queryParam(name));
    }

    private static String schema(Context call) {
        var body = body(call);
        if (!body.path("schema").isTextual()) {
            throw Code.UNPROCESSABLE.because("The request needs the field \"schema\", with the schema as a string.");
        }
        var isAvro = !body.hasNonNull("schemaType") || body.get("schemaType").asText().equals("AVRO");
        if (!isAvro || !body.path("references").isEmpty()) {
            throw Code.UNPROCESSABLE.because("This registry takes only Avro schemas, without references.");
        }
        return body.get("schema").asText();
    }

    private static Level level(Context call) {
        try {
            return Level.valueOf(body(call).path("compatibility").asText());
        } catch (IllegalArgumentException e) {
            throw Code.INVALID_LEVEL.because("The field \"compatibility\" must be one of %s.", Arrays.toString(Level.values()));
        }
    }

    private static JsonNode body(Context call) {
        if (call.contentType() != null && !JSON_TYPE.matcher(call.contentType()).matches()) {
            throw Code.UNSUPPORTED_MEDIA_TYPE.because("Send the header Content-Type: %s", MEDIA_TYPE);
        }
        try {
            return JSON.readTree(new String(call.bodyAsBytes(), StandardCharsets.UTF_8));
        } catch (JsonProcessingException e) {
            throw Code.UNPROCESSABLE.because("The request is not JSON: %s", e.getOriginalMessage());
        }
    }

    private static List<Integer> numbers(List<Version> versions) {
        return versions.stream().map(Version::version).toList();
    }

    private static Handler json(Function<Context, Object> answer) {
        return call -> send(call, JSON.writeValueAsString(answer.apply(call)));
    }

    private static void error(Context call, int status, int code, String message) {
        send(call.status(status), JSON.createObjectNode().put("error_code", code).put("message", message).toString());
    }

    private static void send(Context call, String json) {
        call.contentType(MEDIA_TYPE).result(json.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void close() {
        server.stop();
    }
}

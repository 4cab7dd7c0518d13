package brokerfromscratch.registry;

import brokerfromscratch.brokers.machine.HostGuard;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.javalin.Javalin;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.Handler;
import io.javalin.http.HttpResponseException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import workbook.schemas.Level;
import workbook.schemas.Refusal;
import workbook.schemas.Refusal.Code;
import workbook.schemas.Registry;
import workbook.schemas.SchemaText;
import workbook.schemas.Version;

/** The REST interface that the clients of Confluent's registry expect, for Avro. It listens on loopback only. */
final class RestApi implements AutoCloseable {
    private static final String LOOPBACK = "127.0.0.1";
    private static final int MAX_REQUEST_BYTES = 1_000_000;
    private static final HostGuard GUARD = HostGuard.ofEnvironment();
    private static final ObjectMapper JSON = new ObjectMapper();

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
        routes.get("/subjects", json(this::subjectNames, "deleted deletedOnly subjectPrefix offset limit"));
        routes.post("/subjects/{subject}", json(request ->
            described(registry.find(request.subject(), request.schema(), request.flag("deleted"))), "deleted normalize"));
        routes.delete("/subjects/{subject}", json(request -> registry.delete(request.subject(), request.flag("permanent"))
            .stream().map(Version::version).toList(), "permanent"));
        routes.get("/subjects/{subject}/versions", json(this::versionNumbers, "deleted deletedOnly offset limit"));
        routes.post("/subjects/{subject}/versions", json(request ->
            Map.of("id", registry.register(request.subject(), request.schema(), request.flag("normalize")).id()), "normalize"));
        var version = "/subjects/{subject}/versions/{version}";
        routes.get(version, json(request -> described(version(request)), "deleted"));
        routes.get(version + "/schema", json(request -> raw(version(request).schema()), "deleted"));
        routes.get(version + "/referencedby", json(request ->
            request.page(registry.referringTo(version(request), false).stream().map(Version::id).distinct()), "offset limit"));
        routes.delete(version, json(request ->
            registry.delete(request.subject(), request.version(), request.flag("permanent")).version(), "permanent"));
    }

    /** The parameter {@code subject} only chooses a context, and there is just one. */
    private void schemas(RoutesConfig routes) {
        routes.get("/schemas/types", json(request -> List.of("AVRO"), ""));
        routes.get("/schemas/ids/{id}", json(this::schemaById, "subject includeSubjects"));
        routes.get("/schemas/ids/{id}/schema", json(request -> raw(registry.schema(request.id())), "subject"));
        routes.get("/schemas/ids/{id}/subjects", json(request ->
            request.page(uses(request).map(Version::subject).distinct()), "subject deleted offset limit"));
        routes.get("/schemas/ids/{id}/versions", json(request ->
            request.page(uses(request).map(use -> Map.of("subject", use.subject(), "version", use.version()))),
            "subject deleted offset limit"));
    }

    private void compatibility(RoutesConfig routes) {
        routes.post("/compatibility/subjects/{subject}/versions", json(this::verdict, "normalize verbose"));
        routes.post("/compatibility/subjects/{subject}/versions/{version}", json(this::verdict, "normalize verbose"));
        for (var path : List.of("/config", "/config/{subject}")) {
            routes.get(path, json(request -> Map.of("compatibilityLevel",
                registry.level(request.subject(), request.flag("defaultToGlobal"))), "defaultToGlobal"));
            routes.put(path, json(request -> setLevel(request, request.level()), ""));
            routes.delete(path, json(request -> setLevel(request, null), ""));
        }
    }

    private List<String> subjectNames(Request request) {
        var prefix = request.subjectPrefix();
        var names = new TreeSet<String>();
        registry.all(request.flag("deleted") || request.flag("deletedOnly")).forEach(version -> names.add(version.subject()));
        if (request.flag("deletedOnly")) {
            registry.all(false).forEach(live -> names.remove(live.subject()));
        }
        return request.page(names.stream().filter(name -> name.startsWith(prefix)));
    }

    private List<Integer> versionNumbers(Request request) {
        var isOnlyDeleted = request.flag("deletedOnly");
        var versions = registry.versions(request.subject(), request.flag("deleted") || isOnlyDeleted);
        var hidden = isOnlyDeleted ? registry.all(false) : List.<Version>of();
        return request.page(versions.stream().filter(version -> !hidden.contains(version)).map(Version::version));
    }

    private Map<String, Object> verdict(Request request) {
        var problems = registry.problems(request.subject(), request.version(), request.schema());
        return request.flag("verbose", !problems.isEmpty()) ? Map.of("is_compatible", problems.isEmpty(), "messages", problems)
            : Map.of("is_compatible", problems.isEmpty());
    }

    private Version version(Request request) {
        return registry.version(request.subject(), request.version(), request.flag("deleted"));
    }

    /** Karapace's REST proxy asks for the subjects, to check that the schema belongs to the topic it writes to. */
    private ObjectNode schemaById(Request request) {
        var schema = described(registry.schema(request.id()));
        if (request.flag("includeSubjects")) {
            uses(request).map(Version::subject).distinct().forEach(schema.putArray("subjects")::add);
        }
        return schema;
    }

    private Stream<Version> uses(Request request) {
        var id = request.id();
        return registry.all(request.flag("deleted")).stream().filter(version -> version.id() == id);
    }

    private Map<String, Level> setLevel(Request request, Level level) {
        registry.setLevel(request.subject(), level);
        return Map.of("compatibility", level != null ? level : registry.level(Registry.ALL_SUBJECTS, true));
    }

    private static ObjectNode described(Version version) {
        return JSON.<ObjectNode>valueToTree(version).setAll(described(version.schema()));
    }

    private static ObjectNode described(String stored) {
        var text = SchemaText.ofStored(stored);
        return text.references().isEmpty() ? JSON.createObjectNode().put("schema", text.schema()) : JSON.valueToTree(text);
    }

    private static RawValue raw(String stored) {
        return new RawValue(SchemaText.ofStored(stored).schema());
    }

    /** The registry has no page, so a request with an Origin comes from another site. */
    private static void guard(Context call) {
        if (call.header("Origin") != null || !GUARD.allows(call.header("Host"), null)) {
            throw Code.FORBIDDEN.because("The registry answers only programs on this machine, at 127.0.0.1 or localhost, "
                + "or at a name in the environment variable LAB_ALLOWED_HOSTS.");
        }
    }

    /** @param parameters those that the answer obeys, with blanks between them */
    private static Handler json(Function<Request, Object> answer, String parameters) {
        var allowed = List.of(parameters.split(" "));
        return call -> send(call, JSON.writeValueAsString(answer.apply(new Request(call).allowing(allowed))));
    }

    private static void error(Context call, int status, int code, String message) {
        send(call.status(status), JSON.createObjectNode().put("error_code", code).put("message", message).toString());
    }

    private static void send(Context call, String json) {
        call.contentType(Request.MEDIA_TYPE).result(json.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void close() {
        server.stop();
    }
}

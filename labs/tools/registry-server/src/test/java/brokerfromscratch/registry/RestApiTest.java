package brokerfromscratch.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.InJvmCluster;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import workbook.schemas.Level;
import workbook.schemas.Registry;
import workbook.schemas.Version;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@DisplayName("The registry")
class RestApiTest {
    private final InJvmCluster cluster = InJvmCluster.start(Map.of());
    private final Registry registry = new Registry(cluster.bootstrapServers());
    private final RestApi api = new RestApi(registry, 0);
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @AfterAll
    void stop() {
        api.close();
        registry.close();
        cluster.close();
    }

    private String send(String method, String path, String body, String... headers) throws Exception {
        var request = HttpRequest.newBuilder(URI.create(api.url() + path)).method(method, BodyPublishers.ofString(body));
        var response = http.send((headers.length > 0 ? request.headers(headers) : request).build(), BodyHandlers.ofString());
        return response.statusCode() + " " + response.body().replace('"', '\'');
    }

    private String register(String subject, String schema) throws Exception {
        var body = new ObjectMapper().writeValueAsString(Map.of("schema", schema));
        return send("POST", "/subjects/" + subject + "/versions", body);
    }

    @Test
    @DisplayName("registers a schema once, and refuses one that its subject's level forbids")
    void evolves() throws Exception {
        assertThat(register("a", "\"int\"")).startsWith("200 {'id':").isEqualTo(register("a", " \"int\" "));
        assertThat(register("a", "\"string\"")).startsWith("409 ").contains("BACKWARD", "TYPE_MISMATCH");
        assertThat(send("PUT", "/config/a", "{\"compatibility\": \"NONE\"}")).isEqualTo("200 {'compatibility':'NONE'}");
        assertThat(register("a", "\"string\"")).startsWith("200 ");
        assertThat(send("GET", "/subjects/a/versions", "")).isEqualTo("200 [1,2]");
    }

    @Test
    @DisplayName("keeps the id of a deleted version, also in a new instance")
    void deletes() throws Exception {
        var id = registry.register("b", "\"boolean\"").id();
        assertThat(send("DELETE", "/subjects/b?permanent=true", "")).startsWith("404 {'error_code':40405");
        assertThat(send("DELETE", "/subjects/b", "")).isEqualTo("200 [1]");
        try (var next = new Registry(cluster.bootstrapServers())) {
            assertThatThrownBy(() -> next.versions("b", false)).hasMessage("Subject 'b' not found.");
            assertThat(next.schema(id)).isEqualTo("\"boolean\"");
        }
    }

    @Test
    @DisplayName("says what is wrong with a request, and stores nothing of it")
    void badInput() throws Exception {
        assertThat(send("POST", "/subjects/c/versions", "{")).startsWith("422 ").contains("The request is not JSON");
        assertThat(register("c", "\"celsius\"")).startsWith("422 {'error_code':42201").contains("celsius");
        assertThat(register("c", "[".repeat(50_000))).startsWith("422 {'error_code':42201");
        assertThat(register("c", "{'type':'int','doc':'%s'}".replace('\'', '"').formatted("x".repeat(100_000))))
            .startsWith("422 {'error_code':42209");
        assertThat(register("c", " ".repeat(1_000_001))).startsWith("413 {'error_code':413");
        assertThat(send("POST", "/subjects/c/versions", "{}", "Content-Type", "text/plain")).startsWith("415 ");
        assertThat(send("GET", "/subjects", "", "Origin", "http://127.0.0.1:1")).startsWith("403 ");
        assertThat(send("GET", "/subjects/c/versions", "")).startsWith("404 {'error_code':40401");
    }

    @Test
    @DisplayName("obeys a filter, and refuses a parameter or a field that it would ignore")
    void parameters() throws Exception {
        List.of("p-1", "p-2", "p-3").forEach(subject -> registry.register(subject, "\"float\""));
        registry.delete("p-2", false);
        assertThat(send("GET", "/subjects?subjectPrefix=p-&deleted=False&limit=-1", "")).isEqualTo("200 ['p-1','p-3']");
        assertThat(send("GET", "/subjects?subjectPrefix=p-&deletedOnly=true", "")).isEqualTo("200 ['p-2']");
        assertThat(send("GET", "/subjects?subjectPrefix=p-&deleted=true&offset=1&limit=1", "")).isEqualTo("200 ['p-2']");
        assertThat(send("DELETE", "/subjects/p-1?dryRun=true", "")).startsWith("422 ").contains("dryRun");
        assertThat(send("DELETE", "/subjects/p-1?permanent=1", "")).startsWith("422 ");
        assertThat(send("POST", "/subjects/p-1/versions", "{\"schema\":\"\\\"double\\\"\",\"id\":99}")).contains("42205");
        assertThat(send("PUT", "/config/p-1", "{\"compatibility\":\"NONE\",\"alias\":\"x\"}")).startsWith("422 ");
        assertThat(send("GET", "/subjects/p-1/versions", "")).isEqualTo("200 [1]");
    }

    @Test
    @DisplayName("takes any first schema of a subject, and forgets the level of a deleted one")
    void life() throws Exception {
        assertThat(send("POST", "/compatibility/subjects/l/versions/latest", "{\"schema\":\"\\\"int\\\"\"}"))
            .isEqualTo("200 {'is_compatible':true}");
        registry.setLevel("l", Level.NONE);
        registry.register("l", "\"int\"");
        registry.delete("l", false);
        assertThat(send("GET", "/config/l?defaultToGlobal=true", "")).isEqualTo("200 {'compatibilityLevel':'BACKWARD'}");
    }

    @Test
    @DisplayName("adds a schema's subjects if asked in the way of Karapace's REST proxy")
    void includeSubjects() throws Exception {
        var schema = "{\"type\":\"fixed\",\"name\":\"Seal\",\"size\":4}";
        var path = "/schemas/ids/" + register("seals-key", schema).replaceAll("200 |\\D", "");
        register("seals-value", schema);

        assertThat(send("GET", path + "?includeSubjects=True", "")).contains("Seal", "'subjects':['seals-key','seals-value']");
        assertThat(send("GET", path, "")).contains("Seal").doesNotContain("subjects");
    }

    @Test
    @DisplayName("lets a schema refer to another subject, and keeps that version while it is used")
    void references() throws Exception {
        registry.register("place", "{\"type\":\"enum\",\"name\":\"port.Place\",\"symbols\":[\"QUAY\"]}");
        var reference = Map.of("name", "port.Place", "subject", "place", "version", 1);
        var body = new ObjectMapper().writeValueAsString(Map.of("schema", "[\"port.Place\"]", "references", List.of(reference)));
        var id = send("POST", "/subjects/call/versions?normalize=true", body).replaceAll("200 |\\D", "");

        assertThat(send("GET", "/schemas/ids/" + id, ""))
            .isEqualTo("200 {'references':[{'name':'port.Place','subject':'place','version':1}],'schema':'[\\'port.Place\\']'}");
        assertThat(send("GET", "/subjects/place/versions/1/referencedby", "")).isEqualTo("200 [" + id + "]");
        assertThat(send("DELETE", "/subjects/place", "")).startsWith("422 {'error_code':42206");
        assertThat(register("call", "[\"port.Place\"]")).startsWith("422 {'error_code':42201");
    }

    @Test
    @DisplayName("reads the records of releases 4 and 5, skips damaged ones, and refuses another registry's topic")
    void format() throws Exception {
        var records = List.of("version/1 {\"subject\":\"s/t\",\"version\":1,\"id\":1,\"schema\":\"\\\"int\\\"\"}",
            "version/2 {}", "version/3 null", "what ever", "level/s/t FULL", "level/ NONE", "level/ UP",
            "version/4 {\"subject\":\"s/t\",\"version\":2,\"id\":2,\"schema\":\"\\\"long\\\"\"}", "deleted/1/s/t SOFT",
            "version/5 {\"subject\":\"u\",\"version\":1,\"id\":3,\"schema\":\"{\\\"type\\\":\\\"long\\\"}\"}",
            """
            version/6 {"subject":"v","version":1,"id":4,"schema":"{\\"references\\":[{\\"name\\":\\"n\\",\\"subject\\":\\"u\\",\
            \\"version\\":1}],\\"schema\\":\\"[]\\"}"}""");
        try (var other = InJvmCluster.start(Map.of()); var clients = Clients.of(other);
                var instance = new Registry(other.bootstrapServers())) {
            var producer = clients.producer();
            records.forEach(each -> producer.send(new ProducerRecord<>(Registry.TOPIC, each.split(" ")[0], each.split(" ")[1])));
            producer.flush();
            assertThat(instance.all(false)).startsWith(new Version("s/t", 2, 2, "\"long\"")).extracting(Version::id)
                .containsExactly(2, 3, 4);
            assertThat(instance.referringTo(instance.version("u", 1, false), false)).hasSize(1);
            assertThat(instance.register("w", "{\"type\": \"long\"}").id()).as("the exact text").isEqualTo(3);
            assertThat(instance.register("x", "\"long\"").id()).isEqualTo(2);
            assertThat(instance.level("s/t", false)).isEqualTo(Level.FULL);
            assertThat(instance.level(Registry.ALL_SUBJECTS, false)).isEqualTo(Level.NONE);

            producer.send(new ProducerRecord<>(Registry.TOPIC, "{\"keytype\":\"SCHEMA\",\"subject\":\"u\"}", "{}")).get();
            assertThatThrownBy(() -> instance.register("u", "\"string\"")).hasMessageContaining("another kind of registry");
        }
    }
}

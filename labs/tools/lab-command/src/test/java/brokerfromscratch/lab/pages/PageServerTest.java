package brokerfromscratch.lab.pages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import brokerfromscratch.lab.LabException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The server of the book")
class PageServerTest {
    @TempDir
    private Path parent;

    private Path folder;
    private PageServer server;

    @BeforeEach
    void start() throws IOException {
        folder = Files.createDirectories(parent.resolve("site"));
        Files.writeString(folder.resolve("index.html"), "front");
        Files.writeString(Files.createDirectories(folder.resolve("chapters")).resolve("02.html"), "two");
        server = PageServer.at(0, folder, null);
        server.markBuilt();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    @DisplayName("shows the pages of its folder")
    void pages() throws Exception {
        assertThat(get("").body()).isEqualTo("front");
        assertThat(get("chapters/02.html").body()).isEqualTo("two");
        assertThat(get("chapters/02.html").headers().firstValue("Content-Type")).hasValue("text/html; charset=utf-8");
        assertThat(get("chapters/99.html").statusCode()).isEqualTo(404);
    }

    @Test
    @DisplayName("shows nothing outside of its folder")
    void nothingElse() throws Exception {
        Files.writeString(parent.resolve("secret.html"), "secret");

        assertThat(raw("/../secret.html", "Host: localhost")).contains("404")
            .doesNotContain("secret\r\n").doesNotEndWith("secret");
        assertThat(raw("/%2e%2e/secret.html", "Host: localhost")).contains("404").doesNotEndWith("secret");
    }

    @Test
    @DisplayName("refuses the requests of other sites")
    void otherSites() throws Exception {
        assertThat(raw("/", "Host: other.example")).contains(" 403 ", "LAB_ALLOWED_HOSTS").doesNotEndWith("front");
        assertThat(raw("/theme/brokers.js", "Host: localhost", "Origin: http://other.example")).contains(" 403 ");
    }

    @Test
    @DisplayName("answers its own pages behind a proxy that replaces the Host, but still no other site")
    void replacedHost() throws Exception {
        var origin = "Origin: http://localhost:8443";

        assertThat(raw("/", "Host: 127.0.0.1", origin, "Sec-Fetch-Site: same-origin")).endsWith("front");
        assertThat(raw("/", "Host: 127.0.0.1", origin, "Sec-Fetch-Site: same-site")).contains(" 403 ");
        assertThat(raw("/", "Host: 127.0.0.1", origin, "Sec-Fetch-Site: cross-site")).contains(" 403 ");
        assertThat(raw("/", "Host: other.example", "Sec-Fetch-Site: same-origin")).contains(" 403 ");
    }

    @Test
    @DisplayName("lets a browser keep a page for Back, which Firefox needs for a checklist's ticks")
    void caching() throws Exception {
        assertThat(get("chapters/02.html").headers().allValues("Cache-Control")).containsExactly("no-cache");
    }

    @Test
    @DisplayName("has a waiting page that finds its script under a proxy's path, and marks its 503 for that script")
    void waitingUnderPrefix() throws Exception {
        restartForBuild();
        var prefix = "/proxy/8080/";
        var waiting = get("chapters/02.html");

        var script = URI.create(prefix + "chapters/02.html").resolve(waiting.body().replaceFirst("(?s).*src=\"(.*?)\".*", "$1"));

        assertThat(script.getPath()).startsWith(prefix);
        assertThat(get(script.getPath().substring(prefix.length())).body()).contains("openWhenReady");
        assertThat(waiting.headers().firstValue("Retry-After")).isPresent();
    }

    @Test
    @DisplayName("takes another port when the preferred one is taken, but not instead of one that was asked for")
    void takenPort() throws Exception {
        var taken = URI.create(server.url()).getPort();
        try (var other = PageServer.preferring(taken, folder, null)) {
            assertThat(other.url()).isNotEqualTo(server.url());
        }
        assertThatThrownBy(() -> PageServer.at(taken, folder, null)).isInstanceOf(LabException.class)
            .hasMessageContaining("" + taken);
    }

    @Test
    @DisplayName("shows only drafts during a build, and asks the generator for a page that has none")
    void duringBuild() throws Exception {
        restartForBuild();

        assertThat(get("").body()).isEqualTo("draft");
        assertThat(raw("/chapters/02.html", "Host: localhost")).contains(" 503 ", "isn't ready yet");
        assertThat(parent.resolve("wanted-page.txt")).hasContent("chapters/02.html");
        assertThat(raw("/../site/index.html", "Host: localhost")).contains(" 503 ");

        server.markBuilt();
        assertThat(get("").body()).isEqualTo("front");
    }

    @Test
    @DisplayName("answers a request for the search's index when the build is over")
    void searchWaits() throws Exception {
        restartForBuild();
        var request = HttpRequest.newBuilder(URI.create(server.url() + "search-index.js")).build();
        var response = HttpClient.newHttpClient().sendAsync(request, HttpResponse.BodyHandlers.ofString());
        assertThat(get("").body()).isEqualTo("draft");

        Files.writeString(folder.resolve("search-index.js"), "index");
        server.markBuilt();

        assertThat(response.get().body()).isEqualTo("index");
    }

    private void restartForBuild() throws IOException {
        server.close();
        Files.writeString(Files.createDirectories(parent.resolve("drafts")).resolve("index.html"), "draft");
        server = PageServer.at(0, folder, null);
    }

    private HttpResponse<String> get(String path) throws Exception {
        var request = HttpRequest.newBuilder(URI.create(server.url() + path)).build();
        return HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
    }

    /** As a browser would never ask. */
    private String raw(String path, String... headers) throws IOException {
        try (var socket = new Socket(InetAddress.getByName("127.0.0.1"), URI.create(server.url()).getPort())) {
            var request = "GET " + path + " HTTP/1.0\r\n" + String.join("\r\n", headers) + "\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}

package brokerfromscratch.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The web server")
class WebServerTest {
    private static WebServer server;

    @BeforeAll
    static void start() {
        server = new WebServer(new Console(), 0);
    }

    @AfterAll
    static void end() {
        server.close();
    }

    @Test
    @DisplayName("serves its page under its own names, and under no other")
    void host() throws IOException {
        assertThat(send("GET /", "Host: localhost:1234")).contains(" 200 OK", "frame-ancestors 'none'", "<title>");
        assertThat(send("GET /", "Host: localhost.example")).contains(" 403 ").doesNotContain("<title>");
        assertThat(send("GET /changes", "Host: other.example", "Accept: text/event-stream")).contains(" 403 ");
    }

    @Test
    @DisplayName("accepts actions only from its own page")
    void origin() throws IOException {
        var host = "Host: 127.0.0.1:1234";
        assertThat(send("POST /actions/broker", host, "Origin: http://127.0.0.1:1234")).contains(" 400 ", "'id' is missing");
        assertThat(send("POST /actions/broker", host)).contains(" 403 ");
        for (var other : List.of("http://other.example", "http://127.0.0.1:12345", "null")) {
            assertThat(send("POST /actions/broker", host, "Origin: " + other)).as(other).contains(" 403 ");
        }
    }

    @Test
    @DisplayName("forbids a proxy to compress the stream of changes")
    void uncompressed() throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create(server.url() + "changes")).header("Accept", "text/event-stream").build();
        var response = HttpClient.newHttpClient().send(request, BodyHandlers.ofInputStream());
        response.body().close();

        assertThat(response.headers().allValues("Cache-Control")).contains("no-transform");
    }

    /** The JDK's HTTP clients do not let us choose the Host. */
    private static String send(String request, String... headers) throws IOException {
        try (var socket = new Socket(WebServer.LOOPBACK, server.port())) {
            var text = request + " HTTP/1.0\r\n" + String.join("\r\n", headers) + "\r\n\r\n";
            socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}

package brokerfromscratch.lab.pages;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The playground that lab book serves")
class ServedPlaygroundTest {
    /** Stands for the playground and for a reader's class. */
    public static final class Brokers {
        private int requests;

        public String answer(String request) {
            System.out.print(request.equals("print") ? "a line without an end" : "");
            switch (request) {
                case "throw" -> throw new IllegalStateException("no leader");
                case "log" -> new IllegalStateException("no leader").printStackTrace();
                case "exit" -> System.exit(3);
                default -> requests++;
            }
            while (request.equals("loop")) {
                LockSupport.park();
            }
            return requests + " " + (request.equals("whose") ? System.getProperty("playground.mine") : request);
        }
    }

    @TempDir
    private Path site;

    private PlaygroundProcess playground;
    private PageServer server;

    private void start(int limitSeconds) throws IOException, URISyntaxException {
        playground = new PlaygroundProcess(List.of(folderOf(Brokers.class)), List.of("InSync", "Eligibility.leader"),
            List.of(folderOf(PlaygroundRunner.class)), Brokers.class.getName(), limitSeconds);
        server = PageServer.at(0, site, new PlaygroundHandler(playground));
        server.markBuilt();
    }

    @AfterEach
    void stop() {
        server.close();
        playground.close();
    }

    @Test
    @DisplayName("takes the place of the compiled brokers, and answers all requests with one object")
    void answers() throws Exception {
        start(60);
        Files.writeString(Files.createDirectory(site.resolve("theme")).resolve("brokers.js"), "compiled");

        assertThat(send(request().GET()).body()).contains("isServed: true");
        assertThat(post("print").body()).isEqualTo("1 print");
        assertThat(post("Göteborg\nand more").body()).isEqualTo("2 Göteborg\nand more");
        assertThat(post("whose").body()).isEqualTo("3 InSync, Eligibility.leader");
    }

    @Test
    @DisplayName("rejects a request that is too long, or that a page of another site could have sent")
    void rejects() throws Exception {
        start(60);

        assertThat(post("k".repeat(PlaygroundHandler.MAX_REQUEST_BYTES + 1)).statusCode()).isEqualTo(413);
        assertThat(send(request().header("Content-Type", "text/plain").POST(HttpRequest.BodyPublishers.ofString("kill")))
            .statusCode()).isEqualTo(415);
    }

    @Test
    @Tag("long")
    @DisplayName("names the reader's line that throws, even if a broker only logs the exception, and then starts again")
    void exceptions() throws Exception {
        start(60);

        for (var request : List.of("throw", "log")) {
            assertThat(post(request).body()).startsWith("This move ended with java.lang.IllegalStateException: no leader")
                .containsPattern("In your code: ServedPlaygroundTest.java, line \\d+");
        }
        assertThat(post("exit").body()).isEqualTo("The brokers' process exited during this move.");
        assertThat(post("kill").body()).isEqualTo("1 kill");
    }

    @Test
    @Tag("long")
    @DisplayName("stops a loop, names its line, and then starts again")
    void loop() throws Exception {
        start(3);

        var stopped = post("loop");

        assertThat(stopped.statusCode()).isEqualTo(500);
        assertThat(stopped.body()).contains("didn't finish this move within 3 seconds", "In your code: ServedPlayground");
        assertThat(post("kill").body()).isEqualTo("1 kill");
    }

    private static Path folderOf(Class<?> type) throws URISyntaxException {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    }

    private HttpRequest.Builder request() {
        return HttpRequest.newBuilder(URI.create(server.url() + "theme/brokers.js"));
    }

    private HttpResponse<String> post(String text) throws Exception {
        return send(request().header("Content-Type", PlaygroundHandler.REQUEST_TYPE)
            .POST(HttpRequest.BodyPublishers.ofString(text)));
    }

    private static HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        return HttpClient.newHttpClient().send(request.build(), HttpResponse.BodyHandlers.ofString());
    }
}

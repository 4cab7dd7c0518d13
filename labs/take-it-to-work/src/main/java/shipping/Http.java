package shipping;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import org.apache.kafka.common.KafkaException;

/** Serves plain text with the JDK's own web server. It asks for no login. */
final class Http {
    record Response(int status, String text) {
        static Response ok(Object text) {
            return new Response(200, text.toString());
        }

        static Response unavailable(String reason) {
            return new Response(503, "try again: " + reason);
        }
    }

    // Not a fixed pool: queries that wait for a dead pod would fill it, and the liveness probe of this healthy one would fail.
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final HttpServer server;

    Http(InetSocketAddress address) throws IOException {
        try {
            server = HttpServer.create(address, 0);
        } catch (IOException e) {
            throw new IOException("Cannot listen at " + address, e);
        }
        server.setExecutor(threads);
    }

    /** Serves all paths with this prefix. The handler gets the rest of the path. */
    void get(String prefix, Function<String, Response> handler) {
        server.createContext(prefix, exchange -> {
            try (exchange) {
                var response = exchange.getRequestMethod().equals("GET")
                    ? call(handler, exchange.getRequestURI().getPath().substring(prefix.length()))
                    : new Response(405, "use GET");
                var body = (response.text() + "\n").getBytes(UTF_8);
                exchange.getResponseHeaders().set("Content-Type", "text/plain; charset=utf-8");
                exchange.sendResponseHeaders(response.status(), body.length);
                exchange.getResponseBody().write(body);
            }
        });
    }

    private static Response call(Function<String, Response> handler, String rest) {
        try {
            return handler.apply(rest);
        } catch (KafkaException | IllegalStateException e) {         // Kafka Streams is starting, moving a task, or closing
            return Response.unavailable(e.getMessage());
        }
    }

    void start() {
        server.start();
    }

    void stop() {
        server.stop(0);
        threads.shutdownNow();
    }
}

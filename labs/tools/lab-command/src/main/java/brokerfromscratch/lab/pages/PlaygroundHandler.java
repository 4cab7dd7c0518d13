package brokerfromscratch.lab.pages;

import static java.nio.charset.StandardCharsets.UTF_8;

import brokerfromscratch.lab.LabException;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * Serves {@code brokers.js} in place of the compiled brokers. A GET returns a script that tells {@code book/theme/engine.js} to
 * POST its requests to the same address.
 */
record PlaygroundHandler(PlaygroundProcess playground) implements HttpHandler {
    static final String FILE = "/brokers.js";
    static final int MAX_REQUEST_BYTES = 16 * 1024;

    /** A browser lets no page of another site send this type without the server's permission. */
    static final String REQUEST_TYPE = "text/x-playground";

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        if (!exchange.getRequestMethod().equals("POST")) {
            PageServer.respond(exchange, 200, "js", "window.playgroundBrokers = {isServed: true};\n".getBytes(UTF_8));
            return;
        }
        var request = exchange.getRequestBody().readNBytes(MAX_REQUEST_BYTES + 1);
        if (!REQUEST_TYPE.equals(exchange.getRequestHeaders().getFirst("Content-Type"))) {
            respond(exchange, 415, "A request must have the type " + REQUEST_TYPE + ".");
        } else if (request.length > MAX_REQUEST_BYTES) {
            respond(exchange, 413, "A request can be at most " + MAX_REQUEST_BYTES + " bytes.");
        } else {
            answer(exchange, new String(request, UTF_8));
        }
    }

    private void answer(HttpExchange exchange, String request) throws IOException {
        try {
            respond(exchange, 200, playground.answer(request));
        } catch (LabException e) {
            respond(exchange, 500, e.getMessage());
        } catch (IOException | UncheckedIOException e) {
            respond(exchange, 500, "The brokers' process cannot be used: " + e.getMessage());
        }
    }

    private static void respond(HttpExchange exchange, int status, String text) throws IOException {
        PageServer.respond(exchange, status, "txt", text.getBytes(UTF_8));
    }
}

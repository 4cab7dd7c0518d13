package brokerfromscratch.console;

import brokerfromscratch.brokers.machine.HostGuard;
import io.javalin.Javalin;
import io.javalin.http.Context;
import io.javalin.http.ForbiddenResponse;
import io.javalin.http.HttpStatus;
import io.javalin.http.sse.SseClient;
import java.util.List;
import java.util.Objects;

/** Serves the page, its stream of changes and its actions, on the loopback interface. */
final class WebServer implements AutoCloseable {
    static final String LOOPBACK = "127.0.0.1";
    private static final HostGuard GUARD = HostGuard.ofEnvironment();
    private static final long MAX_REQUEST_BYTES = 4_000_000;
    private static final long PAUSE_MS = 100;

    private final Console console;
    private final Javalin server;

    /** @param port 0 chooses a free one */
    WebServer(Console console, int port) {
        this.console = console;
        this.server = Javalin.create(config -> {
            config.http.maxRequestSize = MAX_REQUEST_BYTES;
            config.routes.before(WebServer::guard);
            config.routes.get("/", context -> sendFile("index.html", "text/html", context));
            config.routes.get("/console.css", context -> sendFile("console.css", "text/css", context));
            for (var script : List.of("console.js", "views.js", "queues.js", "dom.js")) {
                config.routes.get("/" + script, context -> sendFile(script, "text/javascript", context));
            }
            for (var file : List.of("graphs.js", "graphs.css", "vendor/uplot/uPlot.iife.min.js", "vendor/uplot/uPlot.min.css")) {
                var type = file.endsWith(".js") ? "text/javascript" : "text/css";
                config.routes.get("/" + file, context -> sendFile(file, type, context));
            }
            config.routes.get("/past", context -> context.json(console.past()));
            // A proxy that compresses the stream, as in a browser IDE, would hold the changes back.
            config.routes.before("/changes", context -> context.header("Cache-Control", "no-transform"));
            config.routes.sse("/changes", this::stream);
            config.routes.post("/actions/{action}",
                context -> context.json(console.perform(context.pathParam("action"), new Form(context::formParam))));
            config.routes.exception(Exception.class, (failure, context) -> context.status(HttpStatus.BAD_REQUEST)
                .contentType("text/plain; charset=utf-8").result(Refusal.words(failure)));
        }).start(LOOPBACK, port);
    }

    int port() {
        return server.port();
    }

    String url() {
        return "http://" + LOOPBACK + ":" + port() + "/";
    }

    /** An action must have an Origin, because only the page sends actions. */
    private static void guard(Context context) {
        var origin = context.header("Origin");
        if (!GUARD.allows(context.header("Host"), origin) || origin == null && context.req().getMethod().equals("POST")) {
            throw new ForbiddenResponse(HostGuard.REFUSAL);
        }
        context.header("Content-Security-Policy", "default-src 'self'; img-src data:; frame-ancestors 'none'");
        context.header("X-Content-Type-Options", "nosniff");
    }

    /** Javalin's own {@code staticFiles} finds nothing if the path of our jar has blanks and accents. */
    private static void sendFile(String name, String type, Context context) {
        context.contentType(type + "; charset=utf-8").result(WebServer.class.getResourceAsStream("/page/" + name));
    }

    /** Sends each change until the page is closed. Each page has a thread, so a slow one delays no other. */
    private void stream(SseClient page) {
        var topic = Objects.requireNonNullElse(page.ctx().queryParam("topic"), "");
        try (var feed = "true".equals(page.ctx().queryParam("records")) ? console.feed(topic) : null) {
            Console.View sent = null;
            RecordFeed.Newest sentRecords = null;
            while (!page.terminated()) {
                var view = console.view(topic);
                if (view.equals(sent)) {
                    page.sendComment("");                            // only a write notices that the page is gone
                } else {
                    page.sendEvent("view", view);
                    sent = view;
                }
                var records = feed == null ? null : feed.read();
                if (!Objects.equals(records, sentRecords)) {
                    page.sendEvent("records", records.after(sentRecords == null ? List.of() : sentRecords.lines()));
                    sentRecords = records;
                }
                Thread.sleep(PAUSE_MS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        server.stop();
    }
}

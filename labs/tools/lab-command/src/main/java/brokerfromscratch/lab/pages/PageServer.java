package brokerfromscratch.lab.pages;

import brokerfromscratch.brokers.machine.HostGuard;
import brokerfromscratch.brokers.machine.Ports;
import brokerfromscratch.lab.LabException;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * A web server for the files of one folder, and for the playground. Only this machine can reach it. Until the folder is built, it
 * serves the drafts that the book's generator writes beside it.
 *
 * <p>A browser IDE forwards it under a path such as {@code /proxy/8080/}, so all addresses in its responses must be relative.
 */
final class PageServer implements AutoCloseable {
    private static final Map<String, String> TYPES = Map.of("html", "text/html; charset=utf-8", "css", "text/css; charset=utf-8",
        "js", "text/javascript; charset=utf-8", "svg", "image/svg+xml", "txt", "text/plain; charset=utf-8", "png", "image/png");
    private static final HostGuard GUARD = HostGuard.ofEnvironment();

    private final Path folder;
    private final HttpHandler playground;
    private final HttpServer server;
    private final ExecutorService threads = Executors.newCachedThreadPool();      // a request may wait for a move or the build
    private final CompletableFuture<Void> built = new CompletableFuture<>();

    private PageServer(Path folder, HttpHandler playground, HttpServer server) {
        this.folder = folder;
        this.playground = playground;
        this.server = server;
    }

    /** Uses this port, or any free one if it is in use. */
    static PageServer preferring(int port, Path folder, HttpHandler playground) throws IOException {
        try {
            return on(port, folder, playground);
        } catch (BindException e) {
            return on(0, folder, playground);
        }
    }

    /** Uses exactly this port; 0 lets the system choose. */
    static PageServer at(int port, Path folder, HttpHandler playground) throws IOException {
        try {
            return on(port, folder, playground);
        } catch (BindException e) {
            throw new LabException("port " + port + " cannot be used (" + e.getMessage()
                + "). Without --port, a free one is used", e);
        }
    }

    private static PageServer on(int port, Path folder, HttpHandler playground) throws IOException {
        Ports.listen(port, 1).close();                  // throws if the port is taken, even if HttpServer could bind it
        var loopback = InetAddress.getByAddress(new byte[] {127, 0, 0, 1});
        var pages = new PageServer(folder.normalize(), playground, HttpServer.create(new InetSocketAddress(loopback, port), 0));
        pages.server.createContext("/", pages::answer);
        pages.server.setExecutor(pages.threads);
        pages.server.start();
        return pages;
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/";
    }

    void markBuilt() {
        built.complete(null);
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            var asked = exchange.getRequestURI().getPath().replaceFirst("/$", "/index.html");
            if (!isAllowed(exchange.getRequestHeaders())) {
                respond(exchange, 403, "txt", HostGuard.REFUSAL.getBytes(StandardCharsets.UTF_8));
            } else if (asked.endsWith(PlaygroundHandler.FILE)) {
                playground.handle(exchange);
            } else if (asked.endsWith("/not-ready.js")) {
                sendNotice(exchange, 200, "js");
            } else if (built.isDone()) {
                send(exchange, folder, asked);
            } else {
                answerDuringBuild(exchange, asked);
            }
        }
    }

    /**
     * A proxy may replace the Host, so that the Origin of our own pages differs from it. The browser still marks their requests
     * as same-origin, in a header that no script can set.
     */
    private static boolean isAllowed(Headers headers) {
        var isFromOwnPage = "same-origin".equals(headers.getFirst("Sec-Fetch-Site"));
        return GUARD.allows(headers.getFirst("Host"), isFromOwnPage ? null : headers.getFirst("Origin"));
    }

    private void answerDuringBuild(HttpExchange exchange, String asked) throws IOException {
        var drafts = new DraftFolder(folder);
        if (fileIn(drafts.path(), asked).isPresent()) {
            send(exchange, drafts.path(), asked);
        } else if (asked.endsWith(".html")) {
            drafts.askFor(asked.substring(1));
            exchange.getResponseHeaders().set("Retry-After", "1");      // tells not-ready.js that this 503 isn't a proxy's
            sendNotice(exchange, 503, "html");
        } else {
            built.join();                               // a browser wouldn't ask again for a picture or the search's index
            send(exchange, folder, asked);
        }
    }

    private static void sendNotice(HttpExchange exchange, int status, String extension) throws IOException {
        try (var notice = PageServer.class.getResourceAsStream("not-ready." + extension)) {
            respond(exchange, status, extension, notice.readAllBytes());
        }
    }

    private static void send(HttpExchange exchange, Path from, String asked) throws IOException {
        var file = fileIn(from, asked);
        if (file.isPresent()) {
            respond(exchange, 200, asked.substring(asked.lastIndexOf('.') + 1), Files.readAllBytes(file.get()));
        } else {
            respond(exchange, 404, "txt", ("There is no page " + asked).getBytes(StandardCharsets.UTF_8));
        }
    }

    private static Optional<Path> fileIn(Path from, String asked) {
        return Optional.of(from.resolve("." + asked).normalize()).filter(file -> file.startsWith(from))
            .filter(Files::isRegularFile);
    }

    /** @param extension of a file name; it determines the type of the content */
    static void respond(HttpExchange exchange, int status, String extension, byte[] content) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", TYPES.getOrDefault(extension, "application/octet-stream"));
        // The next build may change the file. With no-store, Firefox would also forget a checklist's ticks after Back.
        exchange.getResponseHeaders().set("Cache-Control", "no-cache");
        exchange.sendResponseHeaders(status, exchange.getRequestMethod().equals("HEAD") ? -1 : content.length);
        if (!exchange.getRequestMethod().equals("HEAD")) {
            exchange.getResponseBody().write(content);
        }
    }

    @Override
    public void close() {
        server.stop(0);
        built.cancel(false);
        threads.shutdownNow();
    }
}

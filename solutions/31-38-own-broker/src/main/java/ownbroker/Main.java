package ownbroker;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Starts one node: {@code java -jar own-broker.jar server.properties}.
 *
 * <pre>
 *   Server ──▶ Broker ──▶ requests that read ─────────────────────▶ State
 *   a thread   versions,  requests that change ──▶ Cluster.commit ──▶ State.apply
 *   for each   errors
 *   connection
 * </pre>
 */
public final class Main {
    private Main() {
    }

    public static void main(String[] arguments) {
        try {
            if (arguments.length != 1) {
                throw new IllegalArgumentException("give one argument: the file with the settings");
            }
            start(Settings.read(Path.of(arguments[0])));
        } catch (IOException | IllegalArgumentException e) {
            System.err.println("The broker cannot start: " + e);
            System.exit(1);
        }
    }

    private static void start(Settings settings) throws IOException {
        var state = new State();
        // before::36 var cluster = new Alone(settings, state);
        var cluster = settings.voters().size() > 1 ? Raft.start(settings, state) : new Alone(settings, state); // since::36
        var broker = new Broker(state, cluster);
        Server.start(settings.listener(), broker::answer);
        System.out.println("ready: " + settings.self().host() + ":" + settings.self().port());
    }
}

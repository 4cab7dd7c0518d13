package ownbroker;

import java.io.IOException;
import java.nio.file.Path;

/** Starts one node. Its argument is a file with settings, such as config/one.properties. */
public final class Main {
    public static void main(String[] arguments) {
        Thread.setDefaultUncaughtExceptionHandler(Main::stop);
        try {
            if (arguments.length != 1) {
                throw new IllegalArgumentException("give one argument: the file with the settings");
            }
            start(new Settings(Path.of(arguments[0])));
        } catch (IOException | IllegalArgumentException e) {
            System.err.println("The broker cannot start: " + e);
            System.exit(1);
        }
    }

    private static void start(Settings settings) throws IOException {
        var state = new State();
        Cluster cluster = settings.voters().size() > 1
            ? Raft.start(settings, state)
            : new SingleNode(settings, state);
        var broker = new Broker(state, cluster);
        Server.start(settings.listener(), broker::answer);
        System.out.println("ready: " + settings.self().host() + ":" + settings.self().port());
    }

    /** Ends the process when a thread dies, for example because the heap is full. */
    private static void stop(Thread thread, Throwable cause) {
        try {
            System.err.println("The broker stops, because one of its threads has failed.");
            if (cause instanceof OutOfMemoryError) {
                System.err.println("All records must fit in the heap. Give java a larger -Xmx.");
            }
            cause.printStackTrace();
        } finally {
            Runtime.getRuntime().halt(1);
        }
    }
}

package brokerfromscratch.testkit.shell;

import brokerfromscratch.brokers.machine.Checkout;
import java.awt.AWTError;
import java.awt.Desktop;
import java.io.IOException;
import java.io.Writer;
import java.net.URI;
import java.nio.file.Path;

/** The command of JShell that shows the session's cluster in a browser. The console has its own libraries, so it is a process. */
public final class ConsoleCommands {
    private static final String JAR = "labs/tools/web-console/target/lab-console.jar";
    private static final String READY = "Open in a browser: ";

    private static Process process;                       // null if there is no console
    private static URI page;

    private ConsoleCommands() {}

    /** Starts the console unless it runs, and opens its page. It ends with the cluster. */
    public static void console() throws IOException {
        var bootstrapServers = ShellCommands.cluster().bootstrapServers();
        if (process == null || !process.isAlive()) {
            start(Checkout.root().resolve(JAR), bootstrapServers);
        }
        ShellCommands.out().println("the console of this cluster is at " + page);
        try {
            Desktop.getDesktop().browse(page);
        } catch (IOException | UnsupportedOperationException | LinkageError | AWTError e) {
            ShellCommands.out().println("open this address in a browser");
        }
    }

    static void closeConsole() {
        if (process != null) {
            process.destroyForcibly().onExit().join();
            process = null;
        }
    }

    private static void start(Path jar, String bootstrapServers) throws IOException {
        process = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx512m", "-Duser.language=", "-Duser.region=",
            "--enable-native-access=ALL-UNNAMED", "-cp", jar.toString(), "brokerfromscratch.console.ConsoleMain",
            "default", "connect", bootstrapServers).redirectErrorStream(true).start();
        var output = process.inputReader();
        var before = new StringBuilder();
        for (var line = output.readLine(); line != null; line = output.readLine()) {
            if (line.startsWith(READY)) {
                page = URI.create(line.substring(READY.length()));
                discardOutput(process);
                return;
            }
            before.append('\n').append(line);
        }
        closeConsole();
        throw new IllegalStateException("the console did not start:" + before);
    }

    /** A process stops when the pipe of its output is full. */
    private static void discardOutput(Process console) {
        var reader = new Thread(() -> {
            try {
                console.inputReader().transferTo(Writer.nullWriter());
            } catch (IOException e) {
                // the console has ended
            }
        }, "output of the console");
        reader.setDaemon(true);
        reader.start();
    }
}

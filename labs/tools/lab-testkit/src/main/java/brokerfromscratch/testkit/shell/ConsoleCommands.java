package brokerfromscratch.testkit.shell;

import brokerfromscratch.brokers.machine.Checkout;
import brokerfromscratch.brokers.machine.Processes;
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

    private static Process process;                       // null before the first console
    private static URI page;

    private ConsoleCommands() {}

    /** Starts the console unless it runs, and opens its page. It ends with the cluster. */
    public static void console() throws IOException {
        var bootstrapServers = ShellCommands.cluster().bootstrapServers();
        if (process == null || !process.isAlive()) {
            Command.runToEnd(() -> start(Checkout.root().resolve(JAR), bootstrapServers));
        }
        ShellCommands.out().println("the console of this cluster is at " + page);
        try {
            Desktop.getDesktop().browse(page);
        } catch (IOException | UnsupportedOperationException | LinkageError | AWTError e) {
            ShellCommands.out().println("open this address in a browser");
        }
    }

    static void closeConsole() {
        Processes.kill(process);
    }

    private static void start(Path jar, String bootstrapServers) throws IOException {
        process = new ProcessBuilder(Processes.java("-Xmx512m", "-Duser.language=", "-Duser.region=",
            "-cp", jar.toString(), "brokerfromscratch.console.ConsoleMain",
            "default", "connect", bootstrapServers)).redirectErrorStream(true).start();
        var output = process.inputReader();
        var before = new StringBuilder();
        for (var line = output.readLine(); line != null; line = output.readLine()) {
            if (line.startsWith(READY)) {
                page = URI.create(line.substring(READY.length()));
                Processes.readInBackground(() -> output.transferTo(Writer.nullWriter()));
                return;
            }
            before.append('\n').append(line);
        }
        closeConsole();
        throw new IllegalStateException("the console did not start:" + before);
    }
}

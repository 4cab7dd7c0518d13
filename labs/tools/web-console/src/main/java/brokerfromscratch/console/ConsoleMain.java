package brokerfromscratch.console;

import brokerfromscratch.brokers.BrokerCleanup;
import brokerfromscratch.brokers.BrokerJar;
import brokerfromscratch.brokers.machine.BrokerFailure;
import brokerfromscratch.brokers.machine.DesktopBrowser;
import brokerfromscratch.brokers.machine.Ports;
import io.javalin.util.JavalinBindException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutionException;

/**
 * The process of the console. {@code lab console} starts it in one of two ways; PORT is a number or {@code default}.
 *
 * <pre>
 *   PORT start FOLDER CLASS-PATH-OF-A-BROKER mini-broker.jar [LINES-ABOUT-THE-CODE-OF-THE-LEARNER]
 *   PORT connect BOOTSTRAP-SERVERS [FILE-WITH-THE-PAST-OF-AN-INCIDENT]
 * </pre>
 *
 * <p>A client's properties for the login are in the variable LAB_CONSOLE_LOGIN, because other users can read a command line.
 */
public final class ConsoleMain {
    private static final int PREFERRED_PORT = 8090;

    private ConsoleMain() {}

    public static void main(String[] arguments) throws InterruptedException {
        var console = new Console();
        Runtime.getRuntime().addShutdownHook(new Thread(console::close, "ending"));
        BrokerCleanup.exitWithParent();
        var tab = "";
        try {
            if (arguments[1].equals("connect")) {
                console.connect(arguments[2], Login.of(System.getenv().getOrDefault("LAB_CONSOLE_LOGIN", "")));
                if (arguments.length > 3) {
                    console.watchPast(GraphWatch.of(Path.of(arguments[3])));
                    tab = "#tab=graphs";
                }
            } else {
                console.start(Path.of(arguments[2]), BrokerJar.of(arguments[3]), Path.of(arguments[4]));
                console.showWhoseCode(List.of(arguments).subList(5, arguments.length));
            }
            var server = serve(console, arguments[0]);
            System.out.println("For your own clients: " + console.bootstrapServers());
            System.out.println("Open in a browser: " + server.url() + tab);
            System.out.println("Press Ctrl-C to stop.");
            if (Boolean.getBoolean("console.opens.browser")) {
                DesktopBrowser.open(server.url() + tab);
            }
        } catch (IOException | ExecutionException | RuntimeException e) {
            System.err.println("lab: " + (e instanceof BrokerFailure ? e.getMessage() : Refusal.words(e)));
            System.exit(1);
        }
    }

    private static WebServer serve(Console console, String port) {
        var isDefault = port.equals("default");
        var wanted = isDefault ? PREFERRED_PORT : Integer.parseInt(port);
        try {
            Ports.listen(wanted, 1).close();            // throws if the port is taken, even if the server could bind it
            return new WebServer(console, wanted);
        } catch (IOException | JavalinBindException e) {
            if (isDefault) {
                return new WebServer(console, 0);
            }
            throw new Refusal("port " + port + " cannot be used. Without --port, a free one is used");
        }
    }
}

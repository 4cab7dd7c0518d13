package brokerfromscratch.brokers.machine;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Opens a page in the user's browser. It avoids {@code java.awt.Desktop}, which the headless JDKs of Linux cannot use. */
public final class DesktopBrowser {
    private DesktopBrowser() {}

    /** Opens this address if there is a desktop, and does not wait. Print the address, too, because a failure is silent. */
    public static void open(String url) {
        var command = command(url, System.getProperty("os.name"), System.getenv());
        if (command.isEmpty()) {
            return;
        }
        try {
            var opener = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(Redirect.DISCARD).start();
            opener.getOutputStream().close();
        } catch (IOException noOpener) {
            // the user opens the printed address
        }
    }

    /** Returns no words if nobody would see the browser. With {@code setsid}, Ctrl-C in our terminal does not end the browser. */
    static List<String> command(String url, String system, Map<String, String> environment) {
        Predicate<String> isSet = name -> !environment.getOrDefault(name, "").isEmpty();
        if (isSet.test("CI") || isSet.test("SSH_CONNECTION")) {
            return List.of();
        }
        if (system.startsWith("Windows")) {
            return List.of("rundll32", "url.dll,FileProtocolHandler", url);
        }
        if (system.startsWith("Mac")) {
            return List.of("open", url);
        }
        return isSet.test("DISPLAY") || isSet.test("WAYLAND_DISPLAY") ? List.of("setsid", "xdg-open", url) : List.of();
    }
}

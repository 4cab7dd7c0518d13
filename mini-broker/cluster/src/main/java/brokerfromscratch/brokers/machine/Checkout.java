package brokerfromscratch.brokers.machine;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The repository's folder and its Maven, for programs that download or build something at its first use. */
public final class Checkout {
    private static final String LANDMARK = "mini-broker/deploy/connect-pom.xml";

    private Checkout() {}

    /** Returns the repository's folder. An IDE and Maven do not set {@code lab.root}, but they run inside of it. */
    public static Path root() {
        var start = Path.of(System.getProperty("lab.root", "")).toAbsolutePath();
        for (var folder = start; folder != null; folder = folder.getParent()) {
            if (Files.exists(folder.resolve(LANDMARK))) {
                return folder;
            }
        }
        throw new BrokerFailure(start + " is not in the repository; name the repository's folder with -Dlab.root=FOLDER");
    }

    /**
     * Runs Maven in that folder. It does not get this terminal's input, which may be a script for JShell.
     *
     * @param purpose completes the sentence "Maven could not ..."
     * @throws BrokerFailure if Maven fails, after its output was printed
     */
    public static void maven(String purpose, String... arguments) {
        var command = new ArrayList<>(File.separatorChar == '\\' ? List.of("cmd", "/c", "mvn") : List.of("mvn"));
        command.addAll(List.of("-q", "-B"));
        command.addAll(List.of(arguments));
        var builder = new ProcessBuilder(command).directory(root().toFile()).redirectErrorStream(true);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        try {
            var maven = builder.start();
            var output = maven.inputReader().lines().toList();
            if (maven.onExit().join().exitValue() != 0) {
                output.forEach(System.err::println);
                throw new BrokerFailure("Maven could not " + purpose + "; see its output above. Is there a network connection? "
                    + "Does Maven know your proxy (~/.m2/settings.xml)?");
            }
        } catch (IOException e) {
            throw new BrokerFailure("Maven is needed to " + purpose + ", and cannot be started: " + e.getMessage());
        }
    }
}

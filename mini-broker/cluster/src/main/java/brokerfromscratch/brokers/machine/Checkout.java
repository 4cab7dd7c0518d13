package brokerfromscratch.brokers.machine;

import java.nio.file.Files;
import java.nio.file.Path;

/** Finds the repository's folder, for programs that use its jars and files. */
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
}

package brokerfromscratch.brokers.connect;

import brokerfromscratch.brokers.machine.BrokerFailure;
import brokerfromscratch.brokers.machine.Checkout;
import brokerfromscratch.brokers.machine.Maven;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The jars of Kafka Connect, with MirrorMaker 2 and the file connectors. Maven downloads them at their first use. They are never
 * on our class path, because Connect works only with the kafka-clients of its own release.
 */
public final class ConnectJars {
    private static final String VERSION = "4.4.0";
    private static final String POM = "mini-broker/deploy/connect-pom.xml";

    private ConnectJars() {}

    public static boolean areDownloaded() {
        return Files.isDirectory(folder());
    }

    /**
     * Returns the class path, and downloads the jars first if necessary.
     *
     * @throws BrokerFailure if the download fails
     */
    public static synchronized String require() throws IOException {
        if (!areDownloaded()) {
            System.err.println("First use of Kafka Connect and MirrorMaker: Maven downloads them, once.");
            download();
        }
        return folder() + File.separator + "*";
    }

    public static Path folder() {
        return Checkout.root().resolve("target/lab/connect-" + VERSION);
    }

    /** The jars go to another folder first, so that an interrupted download never looks complete. */
    private static void download() throws IOException {
        var incomplete = Files.createTempDirectory(Files.createDirectories(folder().getParent()), "connect-download-");
        try {
            new Maven(Checkout.root(), "connect").run("download Kafka Connect", "-f", POM, "-DoutputDirectory=" + incomplete);
        } catch (BrokerFailure e) {
            incomplete.toFile().delete();
            throw e;
        }
        if (!incomplete.toFile().renameTo(folder().toFile()) && !areDownloaded()) {     // another process may have been faster
            throw new IOException("cannot rename " + incomplete + " to " + folder());
        }
    }
}

package brokerfromscratch.lab;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.ResourceBundle;
import java.util.stream.Stream;

/**
 * The repository's folder and the places in it. The {@code lab} command writes below {@code target}, so {@code mvn clean} deletes
 * it. Only the learner's progress and saved files are in {@code .lab}.
 */
public record Repository(Path root) {
    /** The testkit, and the tools that it brings to the checks of a lab. */
    public static final List<String> TESTKIT_MODULES = Stream.of("lab-testkit", "assertions", "cluster-testkit",
        "own-broker-judge", "simulator", "stories", "stream-testkit").map("labs/tools/"::concat).toList();

    public Repository {
        root = root.toAbsolutePath().normalize();
    }

    /** The repository that contains the script {@code lab}, which sets {@code -Dlab.root}. */
    public static Repository ofThisCommand() {
        var root = System.getProperty("lab.root");
        if (root == null) {
            throw new LabException("don't start this jar directly; use the `lab` script in the repository's folder");
        }
        return new Repository(Path.of(root));
    }

    /** Returns the project's version, which Maven has written into this command's jar. */
    public static String version() {
        return ResourceBundle.getBundle("brokerfromscratch.lab.build").getString("version");
    }

    /** Returns a module's own jar, which has no third-party classes. */
    public Path jarOf(String module, String artifact) {
        return root.resolve(module).resolve("target/" + artifact + "-" + version() + ".jar");
    }

    public Path brokerJar() {
        return root.resolve("mini-broker/target/mini-broker.jar");
    }

    public Path commandJar() {
        return root.resolve("labs/tools/lab-command/target/lab-command.jar");
    }

    /** The learner's progress and saved files. `mvn clean` does not delete it. */
    public Path learner() {
        return root.resolve(".lab");
    }

    public Path progressFile() {
        return learner().resolve("progress.json");
    }

    public Path consoleJar() {
        return root.resolve("labs/tools/web-console/target/lab-console.jar");
    }

    public Path registryJar() {
        return root.resolve("labs/tools/registry-server/target/registry.jar");
    }

    /** Apache ZooKeeper's server and shell. */
    public Path zooKeeperJar() {
        return root.resolve("labs/tools/zookeeper-server/target/zookeeper.jar");
    }

    public Path incidentsJar() {
        return root.resolve("labs/tools/incidents/target/lab-incidents.jar");
    }

    public Path testkitJar() {
        return jarOf("labs/tools/lab-testkit", "testkit");
    }

    /** Lists the jars that the testkit needs, with colons between them. The third-party jars are in {@code libs} beside it. */
    public Path listOfJars() {
        return root.resolve("labs/tools/lab-testkit/target/class-path.txt");
    }

    /** The classes of this command without third-party classes. */
    public Path plainCommandJar() {
        return jarOf("labs/tools/lab-command", "lab-command");
    }

    /** The Maven repository for the learner's project. It exists only in a course that was unpacked from an archive. */
    public Path bundledRepository() {
        return root.resolve("maven-repository");
    }

    /** Contains a folder for each demo. */
    public Path demos() {
        return root.resolve("target/demo");
    }

    /** The default data folder of {@code lab run}. */
    public Path runData() {
        return root.resolve("target/run");
    }

    /** Returns where {@code lab run --brokers 3} keeps its data. */
    public Path clusterData() {
        return root.resolve("target/cluster");
    }

    /** The same for {@code lab run --coordination zookeeper}. */
    public Path zooKeeperData() {
        return root.resolve("target/cluster-zookeeper");
    }

    /** Returns a path relative to the repository if that is the current directory; otherwise the absolute path. */
    public String show(Path path) {
        var absolute = path.toAbsolutePath().normalize();
        var here = Path.of("").toAbsolutePath().normalize();
        return here.equals(root) && absolute.startsWith(root) ? root.relativize(absolute).toString() : absolute.toString();
    }

    public void requireBrokerJar() {
        if (!Files.isRegularFile(brokerJar())) {
            throw new LabException("the broker is not built: " + brokerJar() + " is missing");
        }
    }
}

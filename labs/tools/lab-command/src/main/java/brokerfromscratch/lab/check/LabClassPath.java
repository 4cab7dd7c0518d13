package brokerfromscratch.lab.check;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.Repository;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The jars that the learner's code is compiled and run with. All are inside the repository, so it can be moved or copied.
 *
 * @param thirdParty JUnit, kafka-clients and other third-party jars
 * @param ours       testkit, mini-broker and the finished layers, the highest first
 */
public record LabClassPath(List<Path> thirdParty, List<Path> ours) {
    private static final String GROUP = "brokerfromscratch";
    private static final List<String> OUR_FOLDERS =
        Stream.concat(Stream.of("solutions", "mini-broker"), Repository.TESTKIT_MODULES.stream()).toList();
    private static final Map<String, String> BROKER_FOLDERS =
        Map.of("mini-broker", "mini-broker", "brokers", "mini-broker/cluster", "wire-testkit", "mini-broker/wire-testkit");
    private static final Pattern LAYER = Pattern.compile("(?:solution-|solutions[/\\\\])(\\d\\d)-");

    /** Reads the list of the last build. */
    public static LabClassPath of(Repository repository) {
        var thirdParty = new ArrayList<Path>();
        var ours = new ArrayList<>(List.of(repository.testkitJar()));
        var ourEnding = "-" + Repository.version() + ".jar";
        for (var entry : listed(repository)) {
            var jar = repository.listOfJars().resolveSibling(entry);
            if (entry.endsWith(ourEnding)) {
                ours.add(jarOf(repository, jar.getFileName().toString().replace(ourEnding, "")));
            } else {
                thirdParty.add(jar);
            }
        }
        return new LabClassPath(thirdParty, ours).requireAll();
    }

    private static String[] listed(Repository repository) {
        try {
            return Files.readString(repository.listOfJars()).strip().split(":");
        } catch (IOException e) {
            throw new LabException("the checks are not built: there is no list of jars in " + repository.listOfJars(), e);
        }
    }

    /**
     * Our own jars are used where they were built, and not from Maven's local repository, which another clone may have changed.
     */
    private static Path jarOf(Repository repository, String artifact) {
        var module = artifact.startsWith("solution-") ? "solutions/" + artifact.substring("solution-".length())
            : BROKER_FOLDERS.getOrDefault(artifact, "labs/tools/" + artifact);
        return repository.jarOf(module, artifact);
    }

    private LabClassPath requireAll() {
        for (var jar : all()) {
            if (!Files.exists(jar)) {
                throw new LabException("the checks need " + jar
                    + ", which is missing. To rebuild it, run `mvn clean` and then repeat this command");
            }
        }
        return this;
    }

    /** Splits the class path of an IDE or of Maven: the jars and folders in this repository are ours. */
    static LabClassPath split(String classPath, Path root) {
        var entries = Arrays.stream(classPath.split(File.pathSeparator)).filter(entry -> !entry.isEmpty()).map(Path::of).toList();
        var ours = entries.stream().filter(entry -> isOurs(entry, root)).toList();
        return new LabClassPath(entries.stream().filter(entry -> !isOurs(entry, root)).toList(), ours);
    }

    private static boolean isOurs(Path entry, Path root) {
        return OUR_FOLDERS.stream().anyMatch(part -> entry.startsWith(root.resolve(part)))
            || entry.toString().contains(File.separator + GROUP + File.separator);
    }

    /** Adds jars that are loaded anew for each run, as ours are, so that one process can serve all labs. */
    LabClassPath with(List<Path> libraries) {
        return new LabClassPath(thirdParty, Stream.concat(ours.stream(), libraries.stream()).toList());
    }

    List<Path> all() {
        var all = new ArrayList<>(ours);
        all.addAll(thirdParty);
        return all;
    }

    /** Returns what the classes of a lab may use: third-party jars and the layers up to this one. */
    List<Path> forLayer(String lab) {
        var upTo = new ArrayList<Path>();
        for (var jar : ours) {
            var layer = LAYER.matcher(jar.toString());
            if (layer.find() && layer.group(1).compareTo(lab) <= 0) {
                upTo.add(jar);
            }
        }
        upTo.addAll(thirdParty);
        return upTo;
    }

    /** Leaves out our broker. Of the finished labs, checks that judge from outside need only the event loop and word count. */
    LabClassPath withoutBroker() {
        return new LabClassPath(thirdParty, ours.stream().filter(jar -> !jar.getFileName().toString().startsWith("mini-broker-")
            && LAYER.matcher(jar.toString()).results().allMatch(layer -> layer.group(1).matches("00|12"))).toList());
    }

    /** Returns what a learner's own broker may use: kafka-clients, with its codecs and a logger. */
    public List<Path> forOwnBroker() {
        return thirdParty.stream()
            .filter(jar -> jar.getFileName().toString().matches("(kafka-clients|slf4j|zstd|lz4|snappy)-.*")).toList();
    }

    /** Returns the jar that contains the whole finished broker. It is built together with the one on the class path. */
    Optional<Path> brokerJar() {
        return ours.stream().filter(jar -> jar.getFileName().toString().startsWith("mini-broker-"))
            .map(jar -> jar.resolveSibling("mini-broker.jar")).filter(Files::exists).findFirst();
    }
}

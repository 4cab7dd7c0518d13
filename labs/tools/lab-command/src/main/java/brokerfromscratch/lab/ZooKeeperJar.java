package brokerfromscratch.lab;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarFile;

/** Apache ZooKeeper's server and shell. Maven downloads them when they are needed for the first time. */
public final class ZooKeeperJar {
    private static final String MODULE = "labs/tools/zookeeper-server";
    private static final int MEGABYTES = 5;                 // the size of its jars

    private ZooKeeperJar() {}

    /** Returns the jar, and builds it first if necessary. */
    public static Path require(Repository repository) {
        var module = repository.root().resolve(MODULE);
        var jar = module.resolve("target/zookeeper.jar");
        if (!isUsable(jar, module.resolve("pom.xml"))) {
            System.err.println("First use of Apache ZooKeeper: Maven downloads it once, about " + MEGABYTES + " MB.");
            build(module);
        }
        return jar;
    }

    /** An interrupted build may have left half a jar, which cannot be opened. */
    private static boolean isUsable(Path jar, Path pom) {
        try (var complete = new JarFile(jar.toFile())) {
            return Files.getLastModifiedTime(jar).compareTo(Files.getLastModifiedTime(pom)) >= 0;
        } catch (IOException e) {
            return false;
        }
    }

    /** Maven does not get this terminal's input, which may be a script for JShell. */
    private static void build(Path module) {
        var command = new ArrayList<>(ChildProcess.maven());
        command.addAll(List.of("-q", "-B", "-Dlab.jars", "package"));
        var builder = new ProcessBuilder(command).directory(module.toFile()).redirectErrorStream(true);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        try {
            var maven = builder.start();
            var output = maven.inputReader().lines().toList();
            if (maven.onExit().join().exitValue() != 0) {
                output.forEach(System.err::println);
                throw new LabException("Maven could not download ZooKeeper; see its output above. Is there a network connection? "
                        + "Does Maven know your proxy (~/.m2/settings.xml)?");
            }
        } catch (IOException e) {
            throw new LabException("Maven is needed to download ZooKeeper, and cannot be started: " + e.getMessage(), e);
        }
    }
}

package brokerfromscratch.lab.marks;

import brokerfromscratch.lab.Folders;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/**
 * Our broker of labs 31 to 38, at some point of its construction.
 *
 * @param files texts by their path below {@code src/main/java}, with slashes
 */
public record OwnBrokerSource(Map<String, String> files) {
    public static final int FIRST_LAB = 31;
    /** What a learner begins with. */
    public static final OwnBrokerSource EMPTY = new OwnBrokerSource(Map.of("ownbroker/Main.java", """
        package ownbroker;

        /** Your broker. The checks start this class with one argument: a file with settings, such as config/one.properties. */
        public final class Main {
            public static void main(String[] arguments) throws Exception {
            }
        }
        """));

    /** Returns these sources with one file changed. */
    public OwnBrokerSource with(String name, String text) {
        var changed = new TreeMap<>(files);
        changed.put(name, text);
        return new OwnBrokerSource(changed);
    }

    /** Makes these files the only content of a folder, and returns it. */
    public Path writeTo(Path folder) throws IOException {
        return Folders.fill(folder, files);
    }
}

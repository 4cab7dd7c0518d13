package brokerfromscratch.lab.marks;

import brokerfromscratch.lab.Folders;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Our broker of labs 31 to 38, as it is after one of them. All eight states come from the finished source, by these marks:
 *
 * <pre>
 *   // since::33                  the lines up to "// end::33", or up to the end of the file, come with lab 33
 *   code();  // since::33         this line comes with lab 33
 *   // before::33 code();         this line is there until lab 33 replaces it
 * </pre>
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

    private static final Pattern SINCE = Pattern.compile("(.*?)\\s*// since::(\\d\\d)");
    private static final Pattern END = Pattern.compile("\\s*// end::\\d\\d");
    private static final Pattern BEFORE = Pattern.compile("(\\s*)// before::(\\d\\d) (.*)");
    private static final Pattern TAG = Pattern.compile("\\s*// (tag|end)::[\\w-]+\\[]");
    private static final Pattern IMPORT = Pattern.compile("import .*\\.(\\w+);");

    /** @param root the source folder of our finished broker */
    public static OwnBrokerSource after(int number, Path root) {
        if (number < FIRST_LAB) {
            return EMPTY;
        }
        var files = new TreeMap<String, String>();
        MarkedLayer.sourceFiles(root)
            .forEach(file -> files.put(MarkedLayer.name(root, file), at(number, MarkedLayer.text(file))));
        files.values().removeIf(String::isBlank);
        return new OwnBrokerSource(files);
    }

    /** Returns the text of one file after this lab, without marks. */
    static String at(int lab, String marked) {
        var kept = new ArrayList<String>();
        var open = new ArrayDeque<Integer>();
        for (var line : marked.lines().toList()) {
            var since = SINCE.matcher(line);
            var before = BEFORE.matcher(line);
            if (since.matches() && since.group(1).isEmpty()) {
                open.push(Integer.valueOf(since.group(2)));
            } else if (END.matcher(line).matches()) {
                open.pop();
            } else if (open.stream().anyMatch(number -> number > lab) || TAG.matcher(line).matches()) {
                continue;
            } else if (since.matches()) {
                keepIf(lab >= Integer.parseInt(since.group(2)), since.group(1), kept);
            } else if (before.matches()) {
                keepIf(lab < Integer.parseInt(before.group(2)), before.group(1) + before.group(3), kept);
            } else {
                kept.add(line);
            }
        }
        return withoutUnusedImports(kept).replaceAll("\n{3,}", "\n\n").replace("{\n\n", "{\n");
    }

    private static void keepIf(boolean isThere, String line, List<String> kept) {
        if (isThere) {
            kept.add(line);
        }
    }

    private static String withoutUnusedImports(List<String> lines) {
        var code = lines.stream().filter(line -> !IMPORT.matcher(line).matches()).collect(Collectors.joining("\n"));
        return lines.stream().filter(line -> {
            var imported = IMPORT.matcher(line);
            return !imported.matches() || Pattern.compile("\\b" + imported.group(1) + "\\b").matcher(code).find();
        }).collect(Collectors.joining("\n", "", "\n"));
    }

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

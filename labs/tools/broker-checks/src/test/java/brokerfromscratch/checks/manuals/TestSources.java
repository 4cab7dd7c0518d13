package brokerfromscratch.checks.manuals;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The Java files in which a test's name is looked up. */
record TestSources(List<Path> files) {
    static final TestSources ALL = below(Stream.of("book", "labs", "mini-broker", "solutions").map(MavenCommand.ROOT::resolve));
    private static final Pattern SUPERCLASS = Pattern.compile("(?m)^(?:\\w+ )*class \\w+ extends (\\w+)");

    static TestSources below(Stream<Path> folders) {
        return new TestSources(folders.map(Path::toFile).flatMap(TestSources::javaFiles).toList());
    }

    /** @param test {@code Class} or {@code Class#method}; {@code *} stands for any text in the class, and folders are ignored */
    boolean has(String test) {
        var parts = test.substring(test.lastIndexOf('/') + 1).split("#");
        var type = Pattern.quote(parts[0]).replace("*", "\\E\\w*\\Q");
        var fileName = Pattern.compile(type + "\\.java").asMatchPredicate();
        return files.stream().filter(file -> fileName.test(file.getFileName().toString())).map(TestSources::read)
            .filter(Pattern.compile("\\bclass " + type + "\\b").asPredicate())
            .anyMatch(source -> parts.length == 1 || hasMethod(source, parts[1]));
    }

    /** A test returns nothing, or a stream or list of dynamic tests. It may be inherited. */
    private boolean hasMethod(String source, String name) {
        return Pattern.compile("(void|\\w>) " + Pattern.quote(name) + "\\(").matcher(source).find()
            || SUPERCLASS.matcher(source).results().anyMatch(parent -> has(parent.group(1) + "#" + name));
    }

    private static Stream<Path> javaFiles(File file) {
        var children = file.getName().matches("target|node_modules") ? null : file.listFiles();
        return children != null ? Stream.of(children).flatMap(TestSources::javaFiles)
            : Stream.of(file).filter(any -> file.getName().endsWith(".java")).map(File::toPath);
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

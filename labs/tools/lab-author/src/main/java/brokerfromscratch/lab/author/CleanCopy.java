package brokerfromscratch.lab.author;

import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.StarterFiles;
import brokerfromscratch.lab.marks.MarkedLayer;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Copies the course for other people: with the maker's changes to pages and checks, but without their answers and progress. */
record CleanCopy(Repository from, Repository to) {
    private static final List<String> PARTS = List.of(".ci", ".editorconfig", ".gitattributes", ".github", ".gitignore", ".mvn",
        "CHANGELOG.md", "CONTRIBUTING.md", "LICENSE", "README.md", "lab", "lab.cmd", "pom.xml",
        "book", "labs", "mini-broker", "slides", "solutions");
    /** The learner's code, and what builds, editors and grading leave inside these parts. */
    private static final Pattern PRIVATE = Pattern.compile("labs/\\d[^/]*/(src/main|bin|out)|labs/[^/]*failure-tests/src"
        + "|.*/(target|node_modules|lab-grades|hand-in-[^/]*\\.zip|[^/]*\\.iml|\\.(?!dockerignore$)[^/]*)");

    /** Copies all sources except the learner's. Returns those that it leaves out because a clone does not track them. */
    List<String> addSources() throws IOException {
        var names = PARTS.stream().flatMap(part -> filesIn(from.root().resolve(part), PRIVATE.asMatchPredicate())).toList();
        var tracked = Set.copyOf(Files.exists(from.root().resolve(".git")) ? new GitHead(from).trackedFiles() : names);
        copy(names.stream().filter(tracked::contains).toList());
        return names.stream().filter(name -> !tracked.contains(name)).sorted().toList();
    }

    /** Generates the starters, because the maker's answers may be in Git, too. */
    void addStarters() throws IOException {
        for (var lab : Course.of(to).labsAndExercises()) {
            if (lab.exists()) {
                Folders.fill(lab.sourceRoot(), lab.starters().texts());
            }
        }
    }

    /** Copies a file or a folder as it is, if it exists. */
    void add(Path path) throws IOException {
        copy(filesIn(path, name -> false).toList());
    }

    private void copy(List<String> names) throws IOException {
        StarterFiles.copy(from.root(), names, to.root());
    }

    /** Does not enter a folder that is left out, because another program may be changing it. */
    private Stream<String> filesIn(Path path, Predicate<String> isLeftOut) {
        var name = MarkedLayer.name(from.root(), path);
        if (isLeftOut.test(name)) {
            return Stream.empty();
        }
        return Files.isRegularFile(path) ? Stream.of(name) : Stream.ofNullable(path.toFile().listFiles()).flatMap(Stream::of)
            .map(File::toPath).flatMap(child -> filesIn(child, isLeftOut));
    }
}

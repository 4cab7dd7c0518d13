package brokerfromscratch.lab.classroom.running;

import brokerfromscratch.lab.WrongUse;
import brokerfromscratch.lab.check.PackageLine;
import brokerfromscratch.lab.classroom.common.TextFiles;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.StarterFiles;
import brokerfromscratch.lab.pieces.ParsedFile;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The instructor's own checks. The package of a source decides to which lab it belongs.
 *
 * @param byLab the texts by path below {@code src/test/java}
 */
public record ExtraChecks(Map<CourseLab, Map<String, String>> byLab) {
    public static final ExtraChecks NONE = new ExtraChecks(Map.of());

    private static final Pattern MARKS_CHECKS = Pattern.compile("(.*\\.)?(\\w*Test|TestFactory|RandomCheck|Nested|Step)");

    /** Fails for a source that would be ignored, because the table would look as if it had been used. */
    public static ExtraChecks in(Path folder, Course course) throws IOException {
        var sources = Files.isDirectory(folder) ? TextFiles.sourcesIn(folder.toRealPath()) : Map.<String, String>of();
        if (sources.isEmpty()) {
            throw new WrongUse("--checks needs a folder with Java sources, but there are none in " + folder);
        }
        requireAllRun(ParsedFile.of(sources));
        var byLab = new HashMap<CourseLab, Map<String, String>>();
        sources.forEach((path, text) -> {
            var inPackage = PackageLine.folderIn(text);
            var lab = course.labs().stream().filter(each -> each.exists() && each.packageOfChecks().equals(inPackage))
                .findFirst().orElseThrow(() -> new WrongUse(path + " must be in the same package as its lab's checks"));
            var name = inPackage + "/" + StarterFiles.simple(path);
            if (byLab.computeIfAbsent(lab, any -> new TreeMap<>()).put(name, text) != null) {
                throw new WrongUse("%s is in %s more than once".formatted(StarterFiles.simple(path), folder));
            }
        });
        return new ExtraChecks(byLab);
    }

    /** A check runs if its class has a file of its own and is named {@code …Check}, or is extended by such a class. */
    private static void requireAllRun(Map<String, ParsedFile> files) {
        var parents = new HashMap<String, String>();
        files.values().stream().flatMap(file -> classesIn(file.unit().getTypeDecls()))
            .forEach(type -> parents.put(nameOf(type), String.valueOf(type.getExtendsClause()).replaceAll("<.*|.*\\.", "")));
        var running = new HashSet<String>();
        for (var path : files.keySet().stream().filter(each -> each.endsWith("Check.java")).toList()) {
            var name = StarterFiles.simple(path).replace(".java", "");
            while (name != null && running.add(name)) {
                name = parents.get(name);
            }
        }
        files.forEach((path, file) -> classesIn(file.unit().getTypeDecls()).forEach(type -> {
            if (hasChecks(type) && !running.contains(nameOf(type))) {
                throw new WrongUse("%s in %s would not run: the name of a class with checks must end with Check, like its file's"
                    .formatted(nameOf(type), path));
            }
            requireNoneInside(type, path);
        }));
    }

    private static void requireNoneInside(ClassTree outer, String path) {
        classesIn(outer.getMembers()).forEach(nested -> {
            if (hasChecks(nested)) {
                throw new WrongUse("%s in %s would not run, because it's nested. Move its checks to a class in a file of its own"
                    .formatted(nameOf(nested), path));
            }
            requireNoneInside(nested, path);
        });
    }

    private static boolean hasChecks(ClassTree type) {
        var ofMethods = type.getMembers().stream().filter(MethodTree.class::isInstance)
            .map(method -> ((MethodTree) method).getModifiers());
        return Stream.concat(Stream.of(type.getModifiers()), ofMethods).flatMap(each -> each.getAnnotations().stream())
            .anyMatch(annotation -> MARKS_CHECKS.matcher(annotation.getAnnotationType().toString()).matches());
    }

    private static Stream<ClassTree> classesIn(List<? extends Tree> trees) {
        return trees.stream().filter(ClassTree.class::isInstance).map(ClassTree.class::cast);
    }

    private static String nameOf(ClassTree type) {
        return type.getSimpleName().toString();
    }

    public Map<String, String> of(CourseLab lab) {
        return byLab.getOrDefault(lab, Map.of());
    }
}

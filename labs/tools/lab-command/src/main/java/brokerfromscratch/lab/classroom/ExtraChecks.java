package brokerfromscratch.lab.classroom;

import brokerfromscratch.lab.WrongUse;
import brokerfromscratch.lab.check.PackageLine;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.StarterFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * The instructor's own checks. The package of a source decides to which lab it belongs.
 *
 * @param byLab the texts by path below {@code src/test/java}
 */
record ExtraChecks(Map<CourseLab, Map<String, String>> byLab) {
    static final ExtraChecks NONE = new ExtraChecks(Map.of());

    /** Fails for a source that would be ignored, because the table would look as if it had been used. */
    static ExtraChecks in(Path folder, Course course) throws IOException {
        var sources = Files.isDirectory(folder) ? TextFiles.sourcesIn(folder.toRealPath()) : Map.<String, String>of();
        if (sources.isEmpty()) {
            throw new WrongUse("--checks needs a folder with Java sources, but there are none in " + folder);
        }
        var byLab = new HashMap<CourseLab, Map<String, String>>();
        sources.forEach((path, text) -> {
            var inPackage = PackageLine.folderIn(text);
            var lab = course.labs().stream().filter(each -> each.exists() && each.packageOfChecks().equals(inPackage))
                .findFirst().orElseThrow(() -> new WrongUse(path + " must be in the same package as its lab's checks"));
            if (!path.endsWith("Check.java") && (text.contains("@Test") || text.contains("@Step"))) {
                throw new WrongUse(path + " would not run: the name of a class with checks must end with Check");
            }
            var name = inPackage + "/" + StarterFiles.simple(path);
            if (byLab.computeIfAbsent(lab, any -> new TreeMap<>()).put(name, text) != null) {
                throw new WrongUse("%s is in %s more than once".formatted(StarterFiles.simple(path), folder));
            }
        });
        return new ExtraChecks(byLab);
    }

    Map<String, String> of(CourseLab lab) {
        return byLab.getOrDefault(lab, Map.of());
    }
}

package brokerfromscratch.lab.project;

import java.util.Optional;

/**
 * Another file that declares one of our classes in the same package, such as the {@code Topics 2.java} that a synced folder
 * leaves behind. Only the reader knows which of the two has their latest work.
 *
 * @param original the path of our file
 */
public record SecondCopy(String path, String original) {
    public static Optional<SecondCopy> firstIn(ReaderProject project) {
        var originals = project.given().keySet().stream().filter(project.parts()::containsKey).sorted().toList();
        return project.parts().keySet().stream().filter(path -> !originals.contains(path)).sorted()
            .flatMap(path -> originals.stream()
                .filter(original -> declareSameClass(project.parts().get(path), project.parts().get(original)))
                .map(original -> new SecondCopy(path, original)))
            .findFirst();
    }

    private static boolean declareSameClass(Part file, Part other) {
        var names = other.children().stream().map(Part::name).toList();
        return file.children().stream().map(Part::name).anyMatch(names::contains)
            && file.packageName().equals(other.packageName());
    }
}

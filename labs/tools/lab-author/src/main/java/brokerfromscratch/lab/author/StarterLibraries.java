package brokerfromscratch.lab.author;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.check.Layers;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/**
 * What starters are compiled with.
 *
 * @param sources   source folders of the layers up to the lab's own. They are used instead of jars, which may be older
 * @param classPath third-party jars
 */
record StarterLibraries(List<Path> sources, String classPath) {

    static StarterLibraries of(LabPlaces places) {
        try (var folders = Files.list(places.repository().root().resolve("solutions"))) {
            var sources = folders.filter(folder -> folder.getFileName().toString().compareTo(places.lab().folder()) <= 0)
                    .map(folder -> folder.resolve("src/main/java")).filter(Files::isDirectory).sorted().toList();
            return new StarterLibraries(sources, thirdParty(places));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the jars of the last build. If there are none, it is this command's own jar. */
    private static String thirdParty(LabPlaces places) {
        try {
            return Layers.classPath(places.repository()).stream().map(Path::toString)
                    .collect(Collectors.joining(File.pathSeparator));
        } catch (LabException notBuilt) {
            return System.getProperty("java.class.path");
        }
    }
}

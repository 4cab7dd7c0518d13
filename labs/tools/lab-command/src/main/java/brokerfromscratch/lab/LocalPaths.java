package brokerfromscratch.lab;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The folders of this computer that a message may name, and that other people shouldn't see. */
public final class LocalPaths {
    private LocalPaths() {}

    /** Returns the clone, the home folder, the temporary folder and the JDK, each also without symbolic links. */
    public static List<Path> of(Repository repository) {
        var folders = Stream.of("user.home", "java.io.tmpdir", "java.home").map(System::getProperty).map(Path::of);
        return Stream.concat(Stream.of(repository.root()), folders).flatMap(path -> Stream.of(path, Folders.real(path))).toList();
    }

    /** Returns the ways to write these folders: as the system does, with slashes, and as in an address. */
    public static Stream<String> spellings(List<Path> folders) {
        return folders.stream().filter(folder -> folder.getNameCount() > 0)
            .flatMap(folder -> Stream.of(folder.toString(), folder.toString().replace('\\', '/'),
                folder.toUri().getRawPath().replaceFirst("/$", "")));
    }
}

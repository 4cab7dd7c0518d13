package brokerfromscratch.lab;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The folders of this computer that a message may name, and that other people shouldn't see. */
public final class LocalPaths {
    private LocalPaths() {}

    /** Returns the clone, the home folder, the JDK and these others, each also without symbolic links. */
    public static List<Path> of(Repository repository, Stream<Path> others) {
        var always = Stream.of(repository.root(), Path.of(System.getProperty("user.home")),
            Path.of(System.getProperty("java.home")));
        return Stream.concat(always, others).flatMap(path -> Stream.of(path, Folders.real(path))).toList();
    }

    /** Returns the ways to write these folders: as the system does, with slashes, and as in an address. */
    public static Stream<String> spellings(List<Path> folders) {
        return folders.stream().filter(folder -> folder.getNameCount() > 0)
            .flatMap(folder -> Stream.of(folder.toString(), folder.toString().replace('\\', '/'),
                folder.toUri().getRawPath().replaceFirst("/$", "")));
    }
}

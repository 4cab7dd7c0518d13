package brokerfromscratch.lab;

import java.io.File;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.stream.Stream;

/**
 * Tells whether the last build is up to date. The scripts call this before each command, and run {@link Build} if it is not. It
 * is a separate program, because Windows cannot replace a jar that a process uses. It uses only the JDK, so that it is fast.
 */
final class UpToDate {
    private final FileTime built;

    private UpToDate(FileTime built) {
        this.built = built;
    }

    /** The exit code is 0 if everything is up to date that the command with these arguments needs. */
    public static void main(String[] arguments) throws IOException {
        var repository = Repository.ofThisCommand();
        System.exit(!Build.asksForIncidents(arguments)              // Build prints that list, and builds nothing
            && check(repository)
            && (!Build.needsConsole(arguments) || checkForConsole(repository))
            && (!Build.isForAuthors(arguments) || checkForAuthors(repository)) ? 0 : 1);
    }

    /** True if the broker, the testkit and this command are built, and no source has changed since the last build began. */
    static boolean check(Repository repository) throws IOException {
        if (!exist(repository.brokerJar(), repository.commandJar(), repository.testkitJar(), repository.listOfJars())
            || !Build.brokenJars(repository.root()).isEmpty()) {
            return false;
        }
        var upToDate = ofLastBuild(repository);
        return upToDate.isTestkitOlder(repository)
            && upToDate.isBrokerOlder(repository, "mini-broker/cluster", "mini-broker/wire-testkit", "labs/tools/lab-command");
    }

    /** If the first build was not ours but {@code mvn verify}, there is no stamp, and its oldest jar takes that place. */
    private static UpToDate ofLastBuild(Repository repository) throws IOException {
        if (exist(repository.buildStamp())) {
            return of(repository.buildStamp());
        }
        var isUnfinished = exist(repository.buildStamp().resolveSibling("building"));
        var oldestMs = Build.jars(repository.root()).mapToLong(File::lastModified).min().orElse(0);
        return new UpToDate(FileTime.fromMillis(isUnfinished ? 0 : oldestMs));
    }

    /** The same for the commands for authors. */
    static boolean checkForAuthors(Repository repository) throws IOException {
        return exist(repository.authorsStamp())
            && of(repository.authorsStamp()).areModulesOlder(repository, "labs/tools/lab-command", "labs/tools/lab-author");
    }

    /** The same for the console, the incidents and the registry. */
    static boolean checkForConsole(Repository repository) throws IOException {
        return exist(repository.consoleJar(), repository.registryJar(), repository.incidentsJar(), repository.consoleStamp())
            && of(repository.consoleStamp()).isBrokerOlder(repository, "mini-broker/cluster",
                "labs/tools/web-console", "labs/tools/registry-server", "labs/tools/incidents");
    }

    private static UpToDate of(Path stamp) throws IOException {
        return new UpToDate(Files.getLastModifiedTime(stamp));
    }

    private static boolean exist(Path... files) {
        return Stream.of(files).allMatch(Files::isRegularFile);
    }

    private boolean isBrokerOlder(Repository repository, String... others) throws IOException {
        return isOlder(repository.root().resolve("pom.xml")) && areModulesOlder(repository, "mini-broker")
            && areModulesOlder(repository.root().resolve("solutions")) && areModulesOlder(repository, others);
    }

    /** The testkit also contains the fixtures, which are beside the checks of their labs. */
    private boolean isTestkitOlder(Repository repository) throws IOException {
        try (var labs = Files.newDirectoryStream(repository.root().resolve("labs"))) {
            for (var lab : labs) {
                var fixtures = lab.resolve("src/test/java/brokerfromscratch/testkit");
                if (Files.exists(fixtures) && !isTreeOlder(fixtures)) {
                    return false;
                }
            }
        }
        return areModulesOlder(repository, Repository.TESTKIT_MODULES.toArray(String[]::new));
    }

    private boolean areModulesOlder(Repository repository, String... modules) throws IOException {
        for (var module : modules) {
            if (!isModuleOlder(repository.root().resolve(module))) {
                return false;
            }
        }
        return true;
    }

    private boolean areModulesOlder(Path folder) throws IOException {
        try (var modules = Files.newDirectoryStream(folder, Files::isDirectory)) {
            for (var module : modules) {
                if (!isModuleOlder(module)) {
                    return false;
                }
            }
        }
        return isOlder(folder) && isModuleOlder(folder);
    }

    private boolean isModuleOlder(Path module) throws IOException {
        var pom = module.resolve("pom.xml");
        var sources = module.resolve("src/main");
        return (!Files.exists(pom) || isOlder(pom)) && (!Files.exists(sources) || isTreeOlder(sources));
    }

    /** Includes folders, because a deleted file changes only the time of its folder. */
    private boolean isTreeOlder(Path sources) throws IOException {
        var newer = new boolean[1];
        Files.walkFileTree(sources, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                return visitFile(directory, attributes);
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                newer[0] |= attributes.lastModifiedTime().compareTo(built) > 0;
                return newer[0] ? FileVisitResult.TERMINATE : FileVisitResult.CONTINUE;
            }
        });
        return !newer[0];
    }

    private boolean isOlder(Path file) throws IOException {
        return Files.getLastModifiedTime(file).compareTo(built) <= 0;
    }
}

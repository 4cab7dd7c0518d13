package brokerfromscratch.lab.author;

import brokerfromscratch.brokers.connect.ConnectJars;
import brokerfromscratch.lab.ChildProcess;
import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.WrongUse;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.ExerciseLibraries;
import brokerfromscratch.lab.main.AuthorTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Builds a clean copy of the course, and packs it. The copy stays built wherever it is unpacked, because its stamps match. */
@Command(name = "archive", description = {
    "Makes one zip file of the course for a class. Unpacked, it needs only a JDK: no network, no Maven and no build.",
    "Your answers and your progress are left out. Making it needs Maven, a network, and a few minutes."})
public final class ArchiveCommand implements AuthorTool {
    /** Pages that are already built. The copy builds them again only if their stamps do not match its sources. */
    private static final List<String> PAGES =
        List.of("book/target/site", "target/lab/book.stamp", "slides/target/decks", "target/lab/slides.stamp");
    private static final String LICENCES = "labs/tools/lab-author/src/main/licenses/THIRD-PARTY.txt";

    @Parameters(arity = "0..1", paramLabel = "FILE",
        description = "The zip file to write or replace (default: target/broker-from-scratch.zip in the repository).")
    private Path file;

    @Option(names = "--spring", description = "Add Spring's jars, for a class that does the failure tests in Spring (lab 43).")
    private boolean spring;

    @Override
    public Integer call() throws IOException {
        var repository = Repository.ofThisCommand();
        var terminal = Terminal.ofThisProcess();
        var zip = file == null ? repository.root().resolve("target/" + CourseZip.FOLDER + ".zip") : file.toAbsolutePath();
        if (!zip.toString().matches("(?i).*\\.zip") || Files.isDirectory(zip)) {
            throw new WrongUse("name a file that ends with .zip, not " + file);
        }
        if (file != null && !(Files.isDirectory(zip.getParent()) && Files.isWritable(zip.getParent()))) {
            throw new WrongUse("the folder " + zip.getParent() + " does not exist, or you cannot write to it");
        }
        var work = Folders.empty(repository.root().resolve("target/lab/archive"));
        var copy = new Repository(work.resolve(CourseZip.FOLDER));
        build(new CleanCopy(repository, copy), work, terminal);
        if (spring) {
            terminal.say("== Adding Spring");
            Course.of(copy).exercises().forEach(lab -> lab.libraries().require());
            Files.createFile(ExerciseLibraries.markOfSpringArchive(copy));
        }
        terminal.say("== Packing");
        CourseZip.write(copy.root(), zip);
        Folders.deleteIfPossible(work);
        terminal.say("The archive: %s (%d MB)", repository.show(zip), Files.size(zip) / 1_000_000);
        terminal.say("Unpack it anywhere, and try it there with `sh lab doctor`, or on Windows with `.\\lab doctor`.");
        return 0;
    }

    private static void build(CleanCopy copy, Path work, Terminal terminal) throws IOException {
        terminal.say("== Copying the course, without your answers");
        copy.addSources().forEach(name -> terminal.say("Left out until you `git add` it: %s", name));
        copy.addStarters();
        Files.copy(copy.to().root().resolve(LICENCES), copy.to().root().resolve("THIRD-PARTY.txt"));
        terminal.say("== Building the jars");
        var bundled = new BundledRepository(copy.to());
        bundled.addOurJars();
        terminal.say("== Downloading what Maven and an IDE need for the labs");
        bundled.addLibrariesAndPlugins(work);
        terminal.say("== Adding the book, the Javadoc and the slides");
        for (var pages : PAGES) {
            copy.add(copy.from().root().resolve(pages));
        }
        lab(copy.to(), "book", "--no-serve");
        lab(copy.to(), "slides", "02", "--no-serve");
        addJavadoc(copy.to().root());
        terminal.say("== Adding Kafka's tools and MirrorMaker, for the incidents");
        lab(copy.to(), "kafka", "--yes", "topics", "--version");
        ConnectJars.require();
        copy.add(ConnectJars.folder());
    }

    /** Comes after the book and the slides, because their builds put a page without the Javadoc there. */
    private static void addJavadoc(Path root) throws IOException {
        var inTheSite = root.resolve("book/target/site/javadoc");
        Folders.delete(inTheSite);
        Files.move(root.resolve("labs/tools/lab-testkit/target/reports/apidocs"), inTheSite);
    }

    private static void lab(Repository copy, String... arguments) throws IOException {
        var lab = ChildProcess.lab(copy, arguments);
        if (lab.exitCode() != 0) {
            throw new LabException("`lab %s` failed in the copy:%n%s".formatted(arguments[0], lab.output().strip()));
        }
    }
}

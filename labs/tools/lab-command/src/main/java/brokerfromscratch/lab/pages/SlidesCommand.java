package brokerfromscratch.lab.pages;

import brokerfromscratch.lab.OperatingSystem;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.course.ExerciseLibraries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "slides", description = {
    "Shows the slides for a lab or workshop in your browser. Without NN, it lists them.",
    "Keys: s opens the notes and a clock, f switches to full screen, ? shows the other keys."})
public final class SlidesCommand extends ReadCommand implements Callable<Integer> {
    @Parameters(arity = "0..1", paramLabel = "NN",
        description = "The lab, for example 02, or a workshop: scratch, scratch-2 or scratch-3 (the small broker), "
            + "applications, first-service, first-service-spring, operations, production, day-1 or day-2, or for half a day, "
            + "storage or clusters.")
    private String typed;

    @Option(names = "--solutions", description = "Add the slides with our solutions, for the lesson after the lab.")
    private boolean solutions;

    @Override
    public Integer call() throws Exception {
        var folder = Repository.ofThisCommand().root().resolve("slides");
        var workshops = workshopsIn(folder.resolve("workshops"));
        var decks = decksIn(folder);
        if (typed == null) {
            var terminal = Terminal.ofThisProcess();
            terminal.say(decks.isEmpty() ? "There are no slides yet." : "The slides:");
            decks.forEach(deck -> terminal.say("  %s slides %s", OperatingSystem.labCommand(), deck));
        } else {
            var deck = inEdition(chosen(typed, decks, "deck"), decks, Repository.ofThisCommand());
            read(Publication.SLIDES, deck + (solutions && !workshops.contains(deck) ? "-solutions.html" : ".html"), false);
        }
        return 0;
    }

    /** An archive that was made for Spring shows a deck's Spring edition, if it has one. */
    static String inEdition(String deck, List<String> decks, Repository repository) {
        var inSpring = deck + "-spring";
        return decks.contains(inSpring) && Files.exists(ExerciseLibraries.markOfSpringArchive(repository)) ? inSpring : deck;
    }

    /** Returns the names of the chapters' decks, and then those of the workshops. */
    static List<String> decksIn(Path folder) throws IOException {
        return Stream.concat(namesIn(folder).stream(), workshopsIn(folder.resolve("workshops")).stream()).toList();
    }

    private static List<String> workshopsIn(Path folder) throws IOException {
        try (var files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString()).filter(name -> name.endsWith(".yaml"))
                .map(name -> name.replaceFirst("\\.yaml$", "")).sorted().toList();
        }
    }
}

package brokerfromscratch.lab.pages;

import brokerfromscratch.lab.OperatingSystem;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "slides", description = {
    "Shows the slides of a lab in your browser. Without NN, it lists all slides.",
    "Keys: s opens the notes and a clock, f switches to full screen, ? shows the other keys."})
public final class SlidesCommand extends ReadCommand implements Callable<Integer> {
    @Parameters(arity = "0..1", paramLabel = "NN",
        description = "The lab, for example 02.")
    private String typed;

    @Option(names = "--solutions", description = "Add the slides with our solution at the end, for the lesson after the lab.")
    private boolean solutions;

    @Override
    public Integer call() throws Exception {
        var decks = namesIn(Repository.ofThisCommand().root().resolve("slides"));
        if (typed == null) {
            var terminal = Terminal.ofThisProcess();
            terminal.say(decks.isEmpty() ? "There are no slides yet." : "The slides:");
            decks.forEach(deck -> terminal.say("  %s slides %s", OperatingSystem.labCommand(), deck));
        } else {
            read(Publication.SLIDES, chosen(typed, decks, "deck") + (solutions ? "-solutions.html" : ".html"), false);
        }
        return 0;
    }
}

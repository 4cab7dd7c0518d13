package brokerfromscratch.incidents.play;

import brokerfromscratch.incidents.cases.Catalogue;
import brokerfromscratch.incidents.cases.Incident;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.Milestones;
import brokerfromscratch.lab.course.Night;
import brokerfromscratch.lab.course.Paragraph;
import brokerfromscratch.lab.course.Route;
import brokerfromscratch.lab.tasks.FinaleAdvice;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Leads through the incidents of a {@link Night}, and saves it after each start and each repair. Each command of the second
 * terminal has a thread of its own, so the methods are synchronized.
 */
final class NightOnCall implements Shift {
    private static final int COUNT = Night.INCIDENTS.size();

    private final LearnerContext context;
    private Night night;

    /** Continues the open night, or begins one. A seed that was typed replaces the saved one. */
    NightOnCall(LearnerContext context, Optional<Long> typedSeed, long randomSeed) {
        this.context = context;
        var saved = Night.open(context.repository()).orElse(new Night(randomSeed, 0, List.of()));
        this.night = new Night(typedSeed.orElse(saved.seed()), saved.starts(), saved.repairs());
    }

    /** Returns the route that ends with the night. */
    Route route() {
        return context.course().routes().stream().filter(route -> route.end().equals(Night.COMMAND)).findFirst().orElseThrow();
    }

    synchronized long seed() {
        return night.seed();
    }

    synchronized boolean isComplete() {
        return night.isComplete();
    }

    synchronized void welcome(Terminal terminal) {
        var done = night.repairs().size();
        say(done == 0 ? "You are on call tonight, and the phone will ring three times."
            : "Your night on call continues: %d of %d incidents are repaired.".formatted(done, COUNT), terminal);
        say("Ctrl-C interrupts the night. What you have repaired is saved, and an open incident begins again.", terminal);
        var open = route().open(context.progress());
        if (!open.isEmpty() && context.course().route(context.progress()).filter(route()::equals).isPresent()) {
            say("The night ends your route only if you have finished %s first.".formatted(Course.inWords(open)), terminal);
        }
    }

    /** Announces the first incident without a repair, and returns it. */
    synchronized Incident ring(Terminal terminal) {
        terminal.say("%nCall %d of %d.", night.repairs().size() + 1, COUNT);
        return Catalogue.named(Night.INCIDENTS.get(night.repairs().size())).orElseThrow();
    }

    @Override
    public synchronized int begun() throws IOException {
        night = new Night(night.seed(), night.starts() + 1, night.repairs());
        night.save(context.repository());
        return night.starts();
    }

    @Override
    public synchronized void repaired(Night.Repair repair, Terminal terminal) throws IOException {
        night = night.with(repair);
        night.save(context.repository());
        if (night.isComplete()) {
            new Milestones(context.progress()).finalePassed(Night.COMMAND);
            terminal.say("");
            morning(terminal);
        } else {
            terminal.say("That is %d of %d. When you are ready for the next call: %s", night.repairs().size(), COUNT,
                LearnerContext.type("incident next"));
        }
    }

    private void morning(Terminal terminal) {
        terminal.say("The day shift has arrived. Ctrl-C in the first terminal stops the cluster.");
        terminal.say("");
        for (var repair : night.repairs()) {
            terminal.tell(repair.name(), "repaired %s; %s", repair.effort(),
                repair.price().isEmpty() ? "nothing was lost" : "it had a price");
        }
        terminal.say("");
        var idle = night.idle(route().labs().stream().filter(lab -> context.progress().lab(lab).isFinished()).toList());
        if (!idle.isEmpty()) {
            say("Your work in %s did not take part, because no broker called it.".formatted(Course.inWords(idle)), terminal);
            terminal.say("");
        }
        new FinaleAdvice(context, route()).lines().forEach(terminal::say);
    }

    private static void say(String text, Terminal terminal) {
        terminal.say(Paragraph.indented("", text));
    }
}

package brokerfromscratch.lab.publish;

import static brokerfromscratch.lab.publish.Markdown.escaped;
import static brokerfromscratch.lab.publish.Markdown.mine;

import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.Night;
import brokerfromscratch.lab.course.Route;
import brokerfromscratch.lab.demo.PassedFinale;
import brokerfromscratch.lab.demo.StoryPart;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The beginning of the published page: the learner's place on their route, and the finales, that of this route first. */
final class Finales {
    private final LearnerContext context;
    private final Privacy privacy;
    private final Optional<Route> route;
    private final Optional<PassedFinale> demo;
    private final Optional<Night> night;

    Finales(LearnerContext context, Privacy privacy) {
        this.context = context;
        this.privacy = privacy;
        this.route = context.course().route(context.progress());
        this.demo = PassedFinale.read(context.repository());
        this.night = Night.passed(context.repository());
    }

    /** Returns the command of the learner's finale if the page lacks it, or if it is what {@code lab} names as the next step. */
    Optional<String> missing() {
        if (route.filter(Route::isFromScratch).isPresent()) {
            return Optional.empty();                // publishing runs the examination itself
        }
        var isDue = route.filter(own -> own.isFinished(context.progress()) && !own.isFinalePassed(context.progress()));
        var isShown = endsWithNight() ? night.isPresent() : demo.isPresent();
        return isShown ? isDue.map(Route::end) : Optional.of(route.orElse(context.course().routes().get(0)).end());
    }

    /** @param sources the fingerprint of each lab in the folder, by its number */
    void writeTo(Markdown page, Map<String, String> sources) {
        route.filter(own -> own.labs().stream().anyMatch(sources::containsKey))
            .ifPresent(own -> page.paragraph("%s", place(own)));
        night.filter(any -> endsWithNight()).ifPresent(passed -> write(passed, page, sources));
        demo.ifPresent(passed -> write(passed, page, sources));
        night.filter(any -> !endsWithNight()).ifPresent(passed -> write(passed, page, sources));
    }

    private boolean endsWithNight() {
        return route.filter(own -> own.end().equals(Night.COMMAND)).isPresent();
    }

    private String place(Route own) {
        var open = own.open(context.progress());
        var end = own.isFromScratch() ? "exam" : "finale";
        if (own.isFinalePassed(context.progress())) {
            return "I have finished %s: %s, and its %s.".formatted(own.title(), Course.inWords(own.labs()), end);
        }
        return open.isEmpty() ? "I have done all the labs on %s, and its %s comes next.".formatted(own.title(), end)
            : "I am on %s, with %s and its %s still to do.".formatted(own.title(), Course.inWords(open), end);
    }

    private void write(Night passed, Markdown page, Map<String, String> sources) {
        page.paragraph("## A night on call");
        page.paragraph("Three times, a cluster of three brokers had a problem. I was told only the symptom, and a program judged "
            + "my repair: all readings must be stored, and all consumers must be up to date or catching up.");
        for (var repair : passed.repairs()) {
            page.paragraph("### %s", escaped(repair.title()));
            page.paragraph("I repaired this %s incident on %s, %s. %s", escaped(repair.level()), escaped(repair.date()),
                escaped(repair.effort()), repair.price().isEmpty() ? "Nothing was lost." : "It came at a cost:");
            if (!repair.price().isEmpty()) {
                list(repair.price().stream().map(cost -> "- " + escaped(cost)).toList(), page);
            }
            page.paragraph("%s", repair.called().isEmpty() ? "The brokers called only the course's code."
                : "The brokers called my code in %s.".formatted(escaped(repair.calledInWords())));
        }
        whoseCode(passed, page, sources);
    }

    private void whoseCode(Night passed, Markdown page, Map<String, String> sources) {
        var changed = new TreeSet<String>();
        passed.repairs().forEach(repair -> repair.called().keySet().stream()
            .filter(lab -> !sources.getOrDefault(lab, "").equals(repair.sources().get(lab))).forEach(changed::add));
        var labs = List.copyOf(new TreeSet<>(sources.keySet()));
        var idle = passed.idle(labs);
        if (passed.repairs().stream().anyMatch(repair -> !repair.called().isEmpty())) {
            page.paragraph("The rest of the brokers is the course's. %s %s", sameSources(changed),
                idle.isEmpty() ? "" : "My work in %s wasn't used.".formatted(Course.inWords(idle)));
        }
    }

    private void write(PassedFinale finale, Markdown page, Map<String, String> sources) {
        var ended = context.course().routes().stream().filter(each -> !each.end().equals(Night.COMMAND) && !each.isFromScratch())
            .filter(each -> each.isFinalePassed(context.progress())).map(Route::title).collect(Collectors.joining(" and of "));
        page.paragraph("## The finale%s", ended.isEmpty() ? ", tried before the end of its route" : " of " + ended);
        finale.summary().forEach(summary -> page.paragraph("%s", mine(summary)));
        var changed = finale.sources().keySet().stream().filter(lab -> !finale.sources().get(lab).equals(sources.get(lab)));
        page.paragraph("It ran on %s with my code for %s; all other code is the course's. %s Times are measured from the kill.",
            finale.date(), Course.inWords(finale.sources().keySet()), sameSources(changed.toList()));
        for (var part : finale.story()) {
            page.paragraph("### %s", mine(part.title()));
            list(part.events().stream().map(Finales::item).toList(), page);
        }
    }

    private static String sameSources(Collection<String> changed) {
        return changed.isEmpty() ? "This folder contains exactly those sources."
            : "This folder doesn't contain the sources for %s as they were then.".formatted(Course.inWords(changed));
    }

    private void list(List<String> items, Markdown page) {
        page.paragraph("%s", String.join("\n", privacy.publicLines(items)));
    }

    private static String item(StoryPart.Event event) {
        var code = String.join(" ", event.code()).replaceAll("[\\s`]+", " ");
        return "- " + (event.label().isEmpty() ? "" : "**" + escaped(event.label()) + ":** ") + escaped(event.text())
            + (code.isEmpty() ? "" : "<br>`" + code + "`");
    }
}

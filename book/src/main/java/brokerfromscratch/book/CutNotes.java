package brokerfromscratch.book;

import brokerfromscratch.book.Deck.Slide;
import brokerfromscratch.book.Workshop.Cut;
import brokerfromscratch.recording.Markup;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Writes the speaker's notes on what to skip when a class is late, with the numbers that the slides have in its deck. */
record CutNotes(Workshop workshop) {
    /** The welcome and the plan come before it. */
    private static final int FIRST_NUMBER = 3;
    private static final String SKIPPED_TASK = "<p>A skipped task gets our answer from the next task's command, or from the two "
        + "after \"Behind?\". For homework, <code>./lab start --stub</code> with its name brings it back.</p>";

    /** Returns HTML that names only slides in this part and in later ones, or an empty text if no cut has any there. */
    String from(int firstPart) {
        var ahead = workshop.parts().stream().skip(firstPart).flatMap(part -> part.slides().stream()).toList();
        var cuts = workshop.cuts().stream()
            .map(cut -> new Cut(cut.minutesLate(), ahead.stream().filter(cut.slides()::contains).toList()))
            .filter(cut -> !cut.slides().isEmpty()).toList();
        var html = new Markup();
        cuts.forEach(cut -> html.add("<p><b>%d minutes late?</b> Skip %s. That saves %d minutes.</p>", cut.minutesLate(),
            inWords(cut.slides()), cut.slides().stream().mapToInt(slide -> slide.minutes() + slide.work()).sum()));
        var skipsTask = cuts.stream().flatMap(cut -> cut.slides().stream()).anyMatch(slide -> slide.id().startsWith("task-"));
        return html + (skipsTask ? SKIPPED_TASK : "");
    }

    /** Returns {@code slides 41, 42 in "Run Kafka Streams", and slide 63 in "Replace it"}. */
    private String inWords(List<Slide> skipped) {
        var places = new ArrayList<String>();
        var next = FIRST_NUMBER;
        for (var part : workshop.parts()) {
            var first = next;
            var here = part.slides().stream().filter(skipped::contains).toList();
            if (!here.isEmpty()) {
                places.add(here.stream().map(slide -> String.valueOf(first + part.slides().indexOf(slide)))
                    .collect(Collectors.joining(", ", here.size() == 1 ? "slide " : "slides ", " in \"" + part.title() + "\"")));
            }
            next += part.isBreak() ? 1 : part.slides().size();
        }
        return String.join(", and ", places);
    }
}

package brokerfromscratch.lab.classroom.showing;

import brokerfromscratch.lab.classroom.common.Points;
import brokerfromscratch.lab.classroom.deciding.Entry;
import brokerfromscratch.lab.classroom.deciding.SameCode;
import brokerfromscratch.lab.classroom.running.Grade;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An {@link Entry} in words, with the names of its people.
 *
 * @param countsFor those of its people whose mark it is
 * @param copies    the notes about the same code as ours, or as somebody else's
 */
record Row(Entry entry, List<String> people, List<String> countsFor, String copies) {
    private static final int NAMES_IN_A_NOTE = 10;

    /** @param names returns the names of some people */
    static Row of(Entry entry, Function<List<Integer>, List<String>> names) {
        var sameAsOurs = entry.isCorrected() ? Stream.<String>empty() : entry.grade().copies().notes().stream();
        var sameAsOthers = entry.sameCode().stream().map(match -> inWords(match, names));
        return new Row(entry, names.apply(entry.people()), names.apply(entry.countsFor()),
            joined(Stream.concat(sameAsOurs, sameAsOthers)));
    }

    private static String inWords(SameCode.Match match, Function<List<Integer>, List<String>> names) {
        var others = match.others().stream().map(people -> String.join(" & ", names.apply(people))).distinct()
            .sorted(Term.BY_NAME).toList();
        return "Apart from starter and hints, the same code as %s: %s.".formatted(
            others.size() > NAMES_IN_A_NOTE ? others.size() + " others" : String.join("; ", others),
            String.join(", ", match.sources()));
    }

    Grade grade() {
        return entry.grade();
    }

    String name() {
        return people.isEmpty() ? grade().origin().name() : String.join(" & ", people);
    }

    String status() {
        return entry.isCorrected() ? "corrected" : grade().state().inWords();
    }

    /** Returns {@code 7 of 9}, or else the state. */
    String result() {
        return entry.total().map(Points::inWords).orElse(status());
    }

    /** Returns all notes for the instructor. They can name other people. */
    String notes() {
        return aboutCorrection().orElseGet(() -> joined(Stream.of(grade().allNotes(), aboutOrigin(),
            grade().copies().privateFailures(), List.of(copies)).flatMap(List::stream)));
    }

    /** Returns the notes on whose work it is, on lateness, on our code in it, and on the unjudged tasks. */
    String notesInTotals() {
        var aboutCode = Stream.of(grade().countsTasks() ? grade().firstFailure() : grade().ourShare().inWords().orElse(""),
            new SameAsOurs(grade().counted()).note());
        return aboutCorrection().orElseGet(() -> joined(Stream.concat(aboutOrigin().stream(), aboutCode)));
    }

    private Optional<String> aboutCorrection() {
        return entry.correction().map(it -> ("Corrected to " + it.total().inWords() + ". " + it.remark()).strip());
    }

    private List<String> aboutOrigin() {
        var notes = new ArrayList<>(entry.credit().notes());
        if (grade().origin().sender().late()) {
            notes.add("Canvas marks it as late.");
        }
        if (grade().isLater()) {
            notes.add("It was made for lab " + grade().week() + ".");
        }
        if (entry.isWaiting()) {
            notes.add("%s in %s waits to be graded with --lab %s.".formatted(grade().origin().file(), grade().origin().folder(),
                grade().labNumber()));
        }
        return notes;
    }

    private static String joined(Stream<String> notes) {
        return notes.filter(note -> !note.isEmpty()).distinct().collect(Collectors.joining(" "));
    }
}

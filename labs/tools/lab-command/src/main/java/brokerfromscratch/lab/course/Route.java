package brokerfromscratch.lab.course;

import brokerfromscratch.lab.check.ExamRun;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A few labs that lead to an end, in the order in which to do them.
 *
 * @param name     as in {@code lab --route short}
 * @param title    as in the middle of a sentence
 * @param chapters the chapters without a lab, by the lab that each comes before. Nothing checks them, so none can be open
 * @param end      the words of the command that follows the last lab
 * @param shows    what that command does
 * @param then     what this route offers after its end, in order
 * @param earlierLabs the labs with which a learner's saved progress may have finished it; empty if they are the same
 */
public record Route(String name, String title, List<String> labs, Map<String, String> chapters, String end, String shows,
        List<Offer> then, List<String> earlierLabs) {
    /** Something to do next: the words of a command, and what it is for. */
    public record Offer(String command, String purpose) {
        /** Returns the lab that the command starts; empty for a page or any other command. */
        public Optional<String> lab() {
            return Optional.of(command).filter(words -> words.startsWith("start ")).map(words -> words.split(" ")[1]);
        }
    }

    public Route {
        chapters = Objects.requireNonNullElse(chapters, Map.of());
        then = Objects.requireNonNullElse(then, List.of());
        earlierLabs = Objects.requireNonNullElse(earlierLabs, List.of());
    }

    /**
     * Returns the route as it counts for a learner. If they have finished it with its earlier labs, it keeps those, so that it
     * stays finished. A lab that was added later is then only an offer.
     */
    Route asTaken(Progress progress) {
        if (earlierLabs.isEmpty() || !progress.hasSavedFinale(name) || isFinished(progress)) {
            return this;
        }
        var added = open(progress).stream().map(lab -> new Offer("start " + lab, "its new lab"));
        var earlier = new Route(name, title, earlierLabs, chapters, end, shows, Stream.concat(added, then.stream()).toList(),
            List.of());
        return earlier.isFinished(progress) ? earlier : this;
    }

    /** True for the route on which the learner writes mainly programs that use a broker. */
    public boolean isForApplications() {
        return name.equals("applications");
    }

    /** Returns the numbers of its labs and chapters, in their order. */
    public List<String> stops() {
        return labs.stream().flatMap(lab -> Stream.of(chapters.get(lab), lab)).filter(Objects::nonNull).toList();
    }

    public boolean isFinalePassed(Progress progress) {
        return asTaken(progress).isFinished(progress) && progress.hasSavedFinale(name);
    }

    /** Returns the labs that it offers after its end. They don't count towards finishing it. */
    public List<String> laterLabs() {
        return labsOf(then);
    }

    static List<String> labsOf(List<Offer> offers) {
        return offers.stream().flatMap(offer -> offer.lab().stream()).toList();
    }

    /** Returns its offers from the learner's place onwards. It is empty unless that place is one of the {@link #laterLabs}. */
    List<Offer> offersAhead(Progress progress) {
        var inProgress = progress.current().filter(laterLabs()::contains).filter(lab -> !progress.lab(lab).isFinished());
        return inProgress.or(() -> begunLast(progress))
            .map(place -> then.stream().dropWhile(offer -> !offer.lab().equals(Optional.of(place))).toList()).orElse(List.of());
    }

    /** Only its own labs count, and only their first start, so neither a detour nor a second look sends the learner back. */
    private Optional<String> begunLast(Progress progress) {
        return Stream.concat(labs.stream(), laterLabs().stream()).filter(lab -> progress.lab(lab).isOpened())
            .max(Comparator.comparing((String lab) -> progress.lab(lab).started)
                .thenComparing(lab -> progress.current().equals(Optional.of(lab))));       // those times are whole seconds
    }

    /** True for the route that builds the small broker, and ends with its examination. */
    public boolean isFromScratch() {
        return end.equals(ExamRun.COMMAND);
    }

    public boolean isFinished(Progress progress) {
        return open(progress).isEmpty();
    }

    /** Returns the labs that are not finished. */
    public List<String> open(Progress progress) {
        return labs.stream().filter(lab -> !progress.lab(lab).isFinished()).toList();
    }

    /** Returns the chapter that comes before a lab, for as long as the learner has neither started nor finished that lab. */
    public Optional<String> chapterDueBefore(String lab, Progress progress) {
        var saved = progress.lab(lab);
        return Optional.ofNullable(chapters.get(lab)).filter(chapter -> !saved.isOpened() && !saved.isFinished());
    }
}

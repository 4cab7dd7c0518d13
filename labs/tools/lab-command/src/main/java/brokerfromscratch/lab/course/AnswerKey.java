package brokerfromscratch.lab.course;

import brokerfromscratch.lab.marks.LessonRegion;
import brokerfromscratch.lab.marks.MarkedLayer;
import brokerfromscratch.lab.steps.LabFile;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares a submission with our code of a lab. All maps have texts by their path below {@code src/main/java}; {@code written}
 * has the files in which the participant has written.
 */
public sealed interface AnswerKey {
    /** Returns the files of a participant who has our code in all steps. */
    Map<String, String> finished();

    /** Returns the code that a participant gets without copying, if these steps were filled in for them. */
    Stream<String> free(Set<Integer> given);

    /** True if the participant has worked on this step, so that it earns points. */
    boolean isTheirs(int step, Map<String, String> written, boolean wasGiven);

    boolean hasFinishedCode(int step, Map<String, String> written);

    /** True if the finished code of this step may have been put together from hints and other code that is free. */
    boolean mayBeFromHints(int step, Map<String, String> written, Predicate<String> isFree);

    /** Returns how many percent of a project's longer lines are ours. Empty for a layer, and up to a quarter. */
    default Optional<Long> percentOurs(Map<String, String> written) {
        return Optional.empty();
    }

    /** True if the book prints all of our code for the participant to type, so that having it is no sign of copying. */
    default boolean isPrinted() {
        return false;
    }

    /** Removes blanks and the comments at the ends of lines. */
    private static String bare(String code) {
        return code.replaceAll("(?<!\\S)(//|#).*|\\s", "");
    }

    /** Compares lesson by lesson. */
    record OfLayer(LabFile lab, MarkedLayer layer) implements AnswerKey {
        @Override
        public Map<String, String> finished() {
            return layer.starters(lab.steps().stream().map(LabFile.Step::number).collect(Collectors.toSet()));
        }

        @Override
        public Stream<String> free(Set<Integer> given) {
            return layer.starters(given).values().stream();
        }

        @Override
        public boolean isTheirs(int step, Map<String, String> written, boolean wasGiven) {
            return layer.regionsOf(step).stream().map(LessonRegion::file).anyMatch(written::containsKey)
                && !(wasGiven && hasFinishedCode(step, written));
        }

        @Override
        public boolean hasFinishedCode(int step, Map<String, String> written) {
            return layer.regionsOf(step).stream()
                .allMatch(lesson -> bare(written.getOrDefault(lesson.file(), "")).contains(bare(lesson.text())));
        }

        /** The marks of a lesson are only in our sources, and in no hint. */
        @Override
        public boolean mayBeFromHints(int step, Map<String, String> written, Predicate<String> isFree) {
            return isFree.test(layer.regionsOf(step).stream().map(LessonRegion::text).collect(Collectors.joining("\n")))
                && written.values().stream().noneMatch(text -> text.contains("lesson::step" + step));
        }
    }

    /** Compares the tests, because two fixes of a few lines are often the same. */
    record OfExercise(ExerciseLab lab) implements AnswerKey {
        @Override
        public Map<String, String> finished() {
            return lab.finished();
        }

        @Override
        public Stream<String> free(Set<Integer> given) {
            return lab.starters().texts().values().stream();
        }

        @Override
        public boolean isTheirs(int step, Map<String, String> written, boolean wasGiven) {
            return true;
        }

        @Override
        public boolean hasFinishedCode(int step, Map<String, String> written) {
            return written.values().stream().anyMatch(text -> bare(text).contains(bare(lab.bodyOfOurTest(step))));
        }

        @Override
        public boolean mayBeFromHints(int step, Map<String, String> written, Predicate<String> isFree) {
            return isFree.test(lab.bodyOfOurTest(step));
        }
    }

    /** Compares line by line, because somebody who types our broker may leave out comments, or put a method elsewhere. */
    record OfOwnBroker(OwnBrokerLab lab) implements AnswerKey {
        /** Shorter lines are the same in everybody's code. */
        private static final int SHORTEST_LINE = 20;

        @Override
        public Map<String, String> finished() {
            return lab.oursAfter().files();
        }

        @Override
        public Stream<String> free(Set<Integer> given) {
            return lab.pieces().all().stream().map(piece -> piece.after().text());
        }

        @Override
        public boolean isTheirs(int step, Map<String, String> written, boolean wasGiven) {
            return true;
        }

        /** True if most of the lines are there that this step adds, and that no later step replaces. */
        @Override
        public boolean hasFinishedCode(int step, Map<String, String> written) {
            var theirs = linesOf(written);
            if (theirs.isEmpty()) {
                return false;
            }
            var added = new HashSet<>(linesOf(lab.oursAfter(step).files()));
            added.removeAll(linesOf(lab.oursAfter(step - 1).files()));
            added.retainAll(linesOf(lab.pieces().programAfter(Integer.MAX_VALUE, 0)));
            return added.stream().filter(theirs::contains).count() * 2 > added.size();
        }

        @Override
        public boolean mayBeFromHints(int step, Map<String, String> written, Predicate<String> isFree) {
            return true;
        }

        @Override
        public Optional<Long> percentOurs(Map<String, String> written) {
            var theirs = linesOf(written);
            var same = theirs.isEmpty() ? 0 : theirs.stream().filter(longerLines(free(Set.of()))::contains).count();
            return same * 4 > theirs.size() ? Optional.of(100 * same / theirs.size()) : Optional.empty();
        }

        @Override
        public boolean isPrinted() {
            return true;
        }

        private static Set<String> linesOf(Map<String, String> program) {
            return longerLines(program.values().stream());
        }

        private static Set<String> longerLines(Stream<String> sources) {
            return sources.flatMap(String::lines).distinct().filter(line -> !line.matches("\\s*(import |package |/?\\*).*"))
                .map(AnswerKey::bare).filter(line -> line.length() >= SHORTEST_LINE).collect(Collectors.toSet());
        }
    }
}

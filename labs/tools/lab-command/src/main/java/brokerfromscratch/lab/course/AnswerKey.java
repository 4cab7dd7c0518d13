package brokerfromscratch.lab.course;

import brokerfromscratch.lab.marks.LessonRegion;
import brokerfromscratch.lab.marks.MarkedLayer;
import brokerfromscratch.lab.steps.LabFile;
import java.util.List;
import java.util.Map;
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

    /** Compares file by file. Anybody may begin with our broker, as it is after any of these labs. */
    record OfOwnBroker(OwnBrokerLab lab, List<OwnBrokerLab> all) implements AnswerKey {
        @Override
        public Map<String, String> finished() {
            return lab.oursAfter().files();
        }

        @Override
        public Stream<String> free(Set<Integer> given) {
            return all.stream().flatMap(each -> each.oursAfter().files().values().stream());
        }

        @Override
        public boolean isTheirs(int step, Map<String, String> written, boolean wasGiven) {
            return true;
        }

        /** True if each of our files of the step is there, as it is after this lab or a later one. */
        @Override
        public boolean hasFinishedCode(int step, Map<String, String> written) {
            var theirs = written.values().stream().map(AnswerKey::bare).collect(Collectors.toSet());
            return all.stream().dropWhile(each -> !each.equals(lab)).map(OwnBrokerLab::oursAfter)
                .anyMatch(ours -> Stream.of(lab.file().step(step).file().split(", "))
                    .allMatch(name -> theirs.contains(bare(ours.files().get(lab.packageName() + "/" + name)))));
        }

        @Override
        public boolean mayBeFromHints(int step, Map<String, String> written, Predicate<String> isFree) {
            return false;
        }
    }
}

package brokerfromscratch.lab.check;

import brokerfromscratch.lab.check.IdentityComparisons.Comparison;
import brokerfromscratch.lab.marks.LessonRegion;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Compiles a copy of the learner's code in which {@code equals} takes the place of some {@link IdentityComparisons}.
 *
 * @param suspects in all files of the learner
 * @param lessons  those whose classes have a folder of their own
 */
record EqualsTrial(List<Comparison> suspects, Compilation compilation, Path sources, List<Path> libraries,
        List<LessonRegion> lessons) {
    static final EqualsTrial NONE = new EqualsTrial(List.of(), null, null, List.of(), List.of());

    /** Returns the classes of the copy, which replace those of the last one. Empty if it does not compile. */
    Optional<LearnerClasses> compile(List<Comparison> replaced, RunnerRequest request) {
        var classes = new LearnerClasses(Path.of(request.work(), "with-equals"), request.lab());
        var texts = replaced.stream().collect(Collectors.groupingBy(Comparison::file,
            Collectors.collectingAndThen(Collectors.toList(), IdentityComparisons::withEquals)));
        if (!compilation.compile(List.of(sources.toAbsolutePath().normalize()), texts, libraries, classes.folder()).isEmpty()) {
            return Optional.empty();
        }
        classes.separate(lessons);
        return Optional.of(classes);
    }
}

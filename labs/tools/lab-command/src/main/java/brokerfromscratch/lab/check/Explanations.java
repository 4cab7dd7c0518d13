package brokerfromscratch.lab.check;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.course.Mistake;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Removes guesses from the results of a job. The explanation of a named check was written for one mistake, but another mistake
 * can fail in the same place. If random calls have found a smallest case, that is all the learner needs. So then an explanation
 * stays only if the failure fits it: the check has recognized its cause, or the first failure of the step is that of a mistake
 * in the lab's catalogue. A static field is named only if the smallest case shows that objects share something.
 */
final class Explanations {
    /** Begins a line that is no guess. The testkit's {@code CheckFailure} has the same text. */
    static final String FITS = "A likely cause: ";

    /** Begins the moves of a simulated run. They are facts. */
    private static final Pattern STORY = Pattern.compile("(?m)^\\d+ of the \\d+ steps of seed");

    private final Path catalogue;
    private List<Mistake> mistakes;                 // null until they are needed

    /** @param finished the source folder of the finished layer */
    Explanations(Path finished) {
        this.catalogue = finished.resolve("../../../answers/mistakes").normalize();
    }

    /** Returns the same checks. Among those of a step that fail, the one that explains most comes first. */
    List<CheckResult> thatFit(List<CheckResult> checks) {
        var result = new ArrayList<>(checks);
        for (var random : checks.stream().filter(check -> check.isRandom() && hasValues(check)).toList()) {
            var named = checks.stream()
                .filter(check -> check.step() == random.step() && check.status() == Status.FAILED && check != random).toList();
            var isShared = random.suspicion().contains("objects share some state");
            for (var check : named) {
                var fits = check == named.get(0) && isKnown(check) || check.got() == null;
                result.set(result.indexOf(check), keeping(check, line -> (fits || line.startsWith(FITS))
                    && (isShared || !line.startsWith(FITS + "the static field"))));
            }
            var index = result.indexOf(random);
            result.set(index, keeping(random, line -> isShared || !line.startsWith(FITS + "the static field")));
            if (!named.isEmpty() && !isKnown(named.get(0)) && !hasOwnCause(named.get(0), random)) {
                result.add(checks.indexOf(named.get(0)), result.remove(index));
            }
        }
        return result;
    }

    private static boolean hasValues(CheckResult check) {
        return check.status() == Status.FAILED && check.got() != null;
    }

    /** What the learner's source contains, such as a static field, is named by all checks. */
    private static boolean hasOwnCause(CheckResult named, CheckResult random) {
        return named.suspicion().lines().anyMatch(line -> line.startsWith(FITS) && !random.suspicion().contains(line));
    }

    private static CheckResult keeping(CheckResult check, Predicate<String> lines) {
        var story = STORY.matcher(check.suspicion());
        var guessEnd = story.find() ? story.start() : check.suspicion().length();
        var kept = check.suspicion().substring(0, guessEnd).lines().filter(lines);
        return check.suspecting(Stream.concat(kept, check.suspicion().substring(guessEnd).lines())
            .collect(Collectors.joining("\n")));
    }

    private boolean isKnown(CheckResult check) {
        var text = String.join(" | ", check.message(), check.expected(), check.got(), check.suspicion()).replaceAll("\\s+", " ");
        return mistakes().stream().anyMatch(mistake -> check.name().equals(mistake.caughtBy()) && mistake.got() != null
            && check.hasFound(mistake.got()) && text.contains(mistake.message().strip().replaceAll("\\s+", " ")));
    }

    private List<Mistake> mistakes() {
        if (mistakes == null) {
            try (var files = Files.list(catalogue)) {
                mistakes = files.filter(file -> file.toString().endsWith(".yaml")).map(Mistake::read).toList();
            } catch (IOException | LabException e) {
                mistakes = List.of();               // a check works without a catalogue, and `lab author verify` reports it
            }
        }
        return mistakes;
    }
}

package brokerfromscratch.lab.classroom;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the grades in a platform's export that didn't come from a file to import. For that, it remembers what those files have
 * offered each person, in {@code book/imported.json}.
 *
 * @param offered by lab and {@link Export#keyOf}, the oldest first. The first is what the export has shown last, if it was ours
 */
record HandEntered(int schema, Map<String, Map<String, List<Grade.Score>>> offered) {
    private static final int SCHEMA = 1;
    private static final String FILE = GradeBook.FOLDER + "/imported.json";

    static HandEntered in(Path out) {
        return Files.exists(out.resolve(FILE)) ? GradeBook.read(out.resolve(FILE), HandEntered.class)
            : new HandEntered(SCHEMA, new TreeMap<>());
    }

    void writeTo(OutputFiles out) throws IOException {
        if (!offered.isEmpty()) {
            TextFiles.write(out.pathOf(FILE), TextFiles.JSON.writeValueAsBytes(this));
        }
    }

    /** Takes the stored marks for offered in each lab of which nothing is recorded, as in a grade book of schema 1. */
    void assumeOffered(Term stored) {
        var export = stored.roster().export();
        for (var lab : stored.labs().stream().filter(each -> !offered.containsKey(each)).toList()) {
            export.rows().keySet().forEach(person -> stored.counted(person, lab).map(Term.Row::grade).ifPresent(grade ->
                Stream.of(grade.core(), grade.total()).flatMap(Optional::stream).distinct()
                    .forEach(score -> of(lab, export.keyOf(person)).add(score))));
        }
    }

    /** Returns the grade that an import must leave alone. If there is none, it records the score as offered. */
    Optional<BigDecimal> instead(Grade.Score score, Export export, String person, String lab) {
        var scores = of(lab, export.keyOf(person));
        var shown = export.gradeOf(person, lab);
        Predicate<Grade.Score> isShown = each -> shown.isPresent() && ImportFile.canGive(export, person, lab, each, shown.get());
        var first = IntStream.range(0, scores.size()).filter(i -> isShown.test(scores.get(i))).findFirst();
        if (shown.isPresent() && first.isEmpty() && !isShown.test(score)) {
            return shown;
        }
        scores.subList(0, first.orElse(0)).clear();
        if (!scores.contains(score) && (first.isPresent() || shown.isEmpty())) {
            scores.add(score);
        }
        return Optional.empty();
    }

    private List<Grade.Score> of(String lab, String key) {
        return offered.computeIfAbsent(lab, any -> new TreeMap<>()).computeIfAbsent(key, any -> new ArrayList<>());
    }
}

package brokerfromscratch.lab.author;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.check.CheckJob;
import brokerfromscratch.lab.check.CheckJob.When;
import brokerfromscratch.lab.check.CheckResult;
import brokerfromscratch.lab.check.LabReport;
import brokerfromscratch.lab.check.Requirements;
import brokerfromscratch.lab.check.Status;
import brokerfromscratch.lab.marks.MarkedLayer;
import brokerfromscratch.lab.steps.Mistake;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Proofs that run the checks of a lab: on the starter, on the finished layer, on each mistake and on each alternative
 * answer. The starters are generated again, because somebody may be working on the lab.
 */
final class RunProofs {
    private final LabPlaces places;
    private final Starters starters;
    private final TrialSources finished;
    private final Catalogue catalogue;
    private final Function<CheckJob, LabReport> engine;
    private final Path signatures;
    private final List<CheckSource> checkSources;

    /** @param engine runs one job */
    RunProofs(LabPlaces places, Starters starters, MarkedLayer layer, Catalogue catalogue, Function<CheckJob, LabReport> engine) {
        this.places = places;
        this.starters = starters;
        this.finished = TrialSources.finished(layer);
        this.catalogue = catalogue;
        this.engine = engine;
        this.signatures = writeSignatures();
        this.checkSources = CheckSource.below(places.checks());
    }

    private Path writeSignatures() {
        try {
            var file = Files.createDirectories(places.tried()).resolve("signatures.txt");
            return Files.writeString(file, starters.signatures());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * The starter gives nothing away: each check reaches an open step, or fails. The moment passes all the same, because
     * finished code completes open steps.
     */
    Proof starterScoresNothing(When moment) {
        var report = engine.apply(job("starter", new TrialSources(starters.sources())).withMoment(moment));
        var against = new ArrayList<>(problemOf(report));
        report.checks().stream().filter(check -> check.passed() && !check.isMoment())
                .forEach(check -> against.add(check.name() + " passes on the starter"));
        var page = new Requirements(places.course().home());
        report.checks().stream().filter(check -> check.failed() && page.isFolded(check.must()))
                .forEach(check -> against.add(check.name() + " fails on the starter, which gives its folded rule away"));
        report.ofMoment().stream().filter(check -> moment == When.ALWAYS && !check.passed())
                .forEach(check -> against.add("completed with finished code, %s: %s".formatted(check.name(), messageOf(check))));
        requireChecks(report, against);
        return new Proof("the starter compiles, and none of its %d checks passes%s".formatted(report.checks().size(),
                moment == When.ALWAYS ? "; with finished code, the moment does" : ""), against);
    }

    Proof finishedPasses() {
        return allPass("the finished layer", "finished", finished, When.ALWAYS);
    }

    Proof alternativePasses(Path folder, When moment) {
        return allPass("the alternative " + folder.getFileName(), "alternative-" + folder.getFileName(),
                finished.withFilesOf(folder), moment);
    }

    private Proof allPass(String whose, String folder, TrialSources trial, When moment) {
        var report = run(folder, trial, Set.of(), moment);
        var against = new ArrayList<>(problemOf(report));
        var checks = report.checks().stream().filter(check -> !check.isMoment() || moment == When.ALWAYS).toList();
        checks.stream().filter(check -> !check.passed())
                .forEach(check -> against.add("%s: %s".formatted(check.name(), messageOf(check))));
        requireChecks(report, against);
        return new Proof("%s passes all %d checks".formatted(whose, checks.size()), against);
    }

    private static void requireChecks(LabReport report, List<String> against) {
        if (report.problem() == null && report.checks().isEmpty()) {
            against.add("no check was found");
        }
    }

    /** Runs nothing: the text that the mistake replaces must still be in the finished layer. */
    Proof mistakeFits(String name) {
        var sentence = "the mistake %s fits the finished layer".formatted(name);
        try {
            catalogue.with(name, finished);
            return new Proof(sentence, List.of());
        } catch (LabException e) {
            return new Proof(sentence, List.of(e.getMessage()));
        }
    }

    /**
     * The check that the mistake names must fail, and its message must contain the quoted text. The named checks before it run,
     * too, because they must not suspect another mistake.
     */
    Proof mistakeIsCaught(String name) {
        var mistake = catalogue.mistakes().get(name);
        var sentence = "the mistake %s is caught by %s".formatted(name, mistake.caughtBy());
        try {
            var report = run("mistake-" + name, catalogue.with(name, finished), checksUpTo(mistake.caughtBy()), When.ALWAYS);
            var against = new ArrayList<>(problemOf(report));
            if (against.isEmpty()) {
                report.check(mistake.caughtBy()).ifPresentOrElse(check -> against.addAll(notCaught(mistake, check)),
                        () -> against.add("there is no such check"));
                against.addAll(otherCause(mistake, report));
            }
            return new Proof(sentence, against);
        } catch (LabException e) {
            return new Proof(sentence, List.of(e.getMessage()));
        }
    }

    private Set<String> checksUpTo(String last) {
        var before = checkSources.stream().filter(source -> last.startsWith(source.name() + ".") && !source.isMoment())
            .flatMap(source -> source.methods().stream().filter(method -> !method.isReview())
                .map(method -> source.name() + "." + method.name()))
            .takeWhile(name -> !name.equals(last));
        return Stream.concat(before, Stream.of(last)).filter(name -> name.equals(last) || !name.endsWith(".randomCalls"))
            .collect(Collectors.toSet());
    }

    /** A learner reads the first failure. If that names a cause, it must be the cause of this mistake. */
    private static List<String> otherCause(Mistake mistake, LabReport report) {
        return report.checks().stream().filter(check -> check.status() == Status.FAILED).limit(1)
            .filter(first -> !first.name().equals(mistake.caughtBy()) && !first.causes().isEmpty() && !says(first, mistake))
            .map(first -> "%s fails before it, and says: %s".formatted(first.name(), first.causes().get(0))).toList();
    }

    private static boolean says(CheckResult check, Mistake mistake) {
        return inOneLine(messageOf(check)).contains(inOneLine(mistake.message()));
    }

    private static List<String> notCaught(Mistake mistake, CheckResult check) {
        if (check.status() != Status.FAILED) {
            return List.of("it does not fail, it is " + check.status());
        }
        return says(check, mistake) ? List.of()
                : List.of("it says: " + inOneLine(messageOf(check)), "and not:  " + inOneLine(mistake.message()));
    }

    private LabReport run(String name, TrialSources trial, Set<String> only, When moment) {
        return engine.apply(job(name, trial).withOnly(only).withMoment(moment));
    }

    private CheckJob job(String name, TrialSources trial) {
        return places.course().check().withSources(trial.writeTo(places.tried().resolve(name))).withSignatures(signatures)
                .withWork(places.tried().resolve("work"));
    }

    private static List<String> problemOf(LabReport report) {
        var problem = report.problem();
        return problem == null ? List.of()
                : Stream.concat(Stream.of("the checks could not run: " + problem.kind()), problem.lines().stream()).toList();
    }

    /** Returns everything that a learner sees of a failed check. */
    private static String messageOf(CheckResult check) {
        var rule = check.breaksAnother() ? "must-" + check.broken() : "";
        return Stream.of(check.message(), check.expected(), check.got(), check.suspicion(), rule)
                .filter(Objects::nonNull).filter(text -> !text.isBlank()).collect(Collectors.joining(" | "));
    }

    private static String inOneLine(String text) {
        return text.strip().replaceAll("\\s+", " ");
    }
}

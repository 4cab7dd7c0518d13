package brokerfromscratch.lab.author;

import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.check.CheckEngine;
import brokerfromscratch.lab.check.CheckJob;
import brokerfromscratch.lab.check.CheckResult;
import brokerfromscratch.lab.check.Compilation;
import brokerfromscratch.lab.check.ExamRun;
import brokerfromscratch.lab.check.LabReport;
import brokerfromscratch.lab.check.OutsideRun;
import brokerfromscratch.lab.check.ReportText;
import brokerfromscratch.lab.check.Status;
import brokerfromscratch.lab.course.OwnBrokerLab;
import brokerfromscratch.lab.marks.MarkedLayer;
import brokerfromscratch.lab.marks.OwnBrokerSource;
import brokerfromscratch.lab.marks.StandIns;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.rules.RulesRun;
import brokerfromscratch.lab.rules.Verdict;
import brokerfromscratch.lab.steps.LabFile;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The proofs of one of the labs 31 to 38. */
record StageProofs(OwnBrokerLab lab, LabPlaces places, CheckEngine engine, RulesRun tests) {
    private static final int MAX_MINUTES = 210;
    private static final String SCHEDULE = "--schedule ";

    Proof textsAgree() {
        var against = new ArrayList<>(Catalogue.read(places).unreadable());
        var chapter = Files.exists(places.chapter()) ? StandIns.removedFrom(MarkedLayer.text(places.chapter())) : "";
        for (var step : places.lab().steps()) {
            var name = "step " + step.number();
            var heading = "== Step %d: %s\n\n*%d minutes*".formatted(step.number(), step.title(), step.taskMinutes());
            require(chapter.contains(heading), "the chapter lacks the title or the minutes of " + name, against);
            require(!checkClasses(text -> text.contains("@Step(" + step.number() + ")")).isEmpty(), name + " has no check",
                against);
            require(step.hints().stream().anyMatch(hint -> hint.level() == LabFile.Level.idea), name + " has no idea", against);
            var changed = lab.oursAfter(step.number()).changedSince(lab.oursAfter(step.number() - 1));
            require(Stream.of(step.file().split(", ")).allMatch(file -> changed.contains("ownbroker/" + file)),
                name + " names a file that its pieces do not change", against);
        }
        require(Files.exists(places.slides()), "there is no deck", against);
        require(places.lab().minutes() <= MAX_MINUTES, "it takes more than " + MAX_MINUTES + " minutes", against);
        require(!mistakes().isEmpty(), "there is no mistake for the checks to catch", against);
        for (var name : mistakes()) {
            try {
                withMistake(name);
            } catch (LabException e) {
                against.add(e.getMessage());
            }
        }
        return new Proof("steps, chapter, checks and mistakes agree", against);
    }

    private static void require(boolean holds, String otherwise, List<String> against) {
        if (!holds) {
            against.add(otherwise);
        }
    }

    Proof failsBefore() throws IOException {
        var report = run(lab.oursBefore(), null, Set.of(CheckJob.step(1)));
        var isRed = report.checks().stream().anyMatch(check -> check.status() == Status.FAILED);
        return new Proof("our broker of the evening before fails step 1", isRed ? List.of() : inWords(report));
    }

    private List<Piece> pieces() {
        return lab.pieces().all().stream().filter(piece -> piece.lab() == Integer.parseInt(lab.lab())).toList();
    }

    List<Proof> tasks() throws IOException {
        return new TaskProofs(lab, tests, work().resolve("sources")).prove();
    }

    /** Runs this lab's checks with the other answer to every task so far. */
    Proof alternativesPass() throws IOException {
        var program = lab.pieces().withAlternatives().programAfter(Integer.parseInt(lab.lab()), Integer.MAX_VALUE);
        return passes("the broker with the other answers", new OwnBrokerSource(program), null, checkClasses(text -> true));
    }

    /** Compiles the program after each piece with {@code runs} and each step, with our answers, the stubs and the others. */
    Proof piecesCompile() throws IOException {
        var running = pieces().stream().filter(Piece::runs).toList();
        var variants = List.of(lab.pieces(), lab.pieces().withStubs(), lab.pieces().withAlternatives());
        var withKafka = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator)).map(Path::of).toList();
        var work = work();
        var against = new ArrayList<String>();
        try (var compiler = new Compilation()) {
            for (var piece : running) {
                for (var program : variants.stream().map(variant -> variant.programAfter(piece)).distinct().toList()) {
                    var sources = Folders.fill(work.resolve("after-" + piece.name()), program);
                    compiler.compile(List.of(sources), Map.of(), withKafka, work.resolve("piece-classes")).stream().findFirst()
                        .ifPresent(error -> against.add("after the piece " + piece.name() + ": " + error));
                }
            }
        }
        return new Proof("our broker compiles at all " + running.size() + " points where it can be run", against);
    }

    /** Runs the checks of one step on the program after that step. The lab's last program must also pass the moment. */
    Proof passesStep(int step) throws IOException {
        var isLast = step == places.lab().steps().size();
        return passes("our broker after step " + step, lab.oursAfter(step), null,
            checkClasses(text -> text.contains("@Step(" + step + ")") || isLast && text.contains("@Moment")));
    }

    /** Runs the checks of this lab, without those of the labs before it. */
    Proof passes(String commandOrNull, boolean onlyMoment) throws IOException {
        return passes(commandOrNull == null ? "our broker after this lab" : "the command", lab.oursAfter(), commandOrNull,
            checkClasses(text -> !onlyMoment || text.contains("@Moment")));
    }

    private Proof passes(String subject, OwnBrokerSource source, String commandOrNull, Set<String> classes) throws IOException {
        var report = run(source, commandOrNull, classes);
        var wanted = report.checks().stream().filter(check -> classes.contains(check.className())).toList();
        var seconds = wanted.stream().collect(Collectors.groupingBy(check -> check.isMoment() ? "moment" : "step " + check.step(),
            LinkedHashMap::new, Collectors.summingDouble(CheckResult::seconds)));
        return new Proof("%s passes: %s".formatted(subject,
            seconds.entrySet().stream().map(part -> String.format(Locale.ROOT, "%s in %.1f s", part.getKey(), part.getValue()))
                .collect(Collectors.joining(", "))),
            !wanted.isEmpty() && wanted.stream().allMatch(CheckResult::passed) ? List.of() : inWords(report));
    }

    /** Returns the mistakes that are not wrong answers to tasks. */
    List<String> mistakes() {
        var all = Catalogue.read(places).mistakes();
        return all.keySet().stream().filter(name -> all.get(name).task() == null).toList();
    }

    Proof mistakeIsCaught(String name) throws IOException, InterruptedException {
        var mistake = Catalogue.read(places).mistakes().get(name);
        var sentence = "%s is caught with \"%s\"".formatted(name, mistake.message());
        if (mistake.caughtBy().equals(RulesRun.OPTION)) {
            return rulesFail(sentence, withMistake(name), mistake.message());
        }
        if (mistake.caughtBy().startsWith(SCHEDULE)) {
            var failure = failureOfExamination(withMistake(name), mistake.caughtBy().substring(SCHEDULE.length()));
            return new Proof(sentence, failure.contains(mistake.message()) ? List.of() : List.of("see the examination above"));
        }
        var report = run(withMistake(name), null, Set.of(mistake.caughtBy()));
        var isCaught = report.check(mistake.caughtBy()).filter(check -> check.status() == Status.FAILED)
            .filter(check -> (check.message() + " " + check.suspicion()).contains(mistake.message())).isPresent();
        return new Proof(sentence, isCaught ? List.of() : inWords(report));
    }

    private Proof rulesFail(String sentence, OwnBrokerSource source, String message) throws IOException {
        var report = tests.ofLab(source.writeTo(work().resolve("sources")), Integer.parseInt(lab.lab()));
        var isCaught = report.has(Verdict.Kind.FAILED) && String.join("\n", report.lines()).contains(message);
        return new Proof(sentence, isCaught ? List.of() : report.lines());
    }

    /** Returns what the examination has printed, in one line, or nothing unless it has failed. */
    private String failureOfExamination(OwnBrokerSource source, String schedule) throws IOException, InterruptedException {
        var work = work();
        var exitCode = new ExamRun(lab.check().withSources(source.writeTo(work.resolve("sources"))), null, schedule)
            .run(lab.repository(), work, Terminal.ofThisProcess());
        var printed = ExamRun.printedIn(work);
        return exitCode == 1 && Files.exists(printed) ? Files.readString(printed).replaceAll("\\s+", " ") : "";
    }

    private OwnBrokerSource withMistake(String name) {
        var mistake = Catalogue.read(places).mistakes().get(name);
        var ours = lab.oursAfter();
        var file = "ownbroker/" + mistake.file();
        return ours.with(file, mistake.applyTo(ours.files().getOrDefault(file, ""), places.mistakes().resolve(name + ".yaml")));
    }

    private Set<String> checkClasses(Predicate<String> byText) {
        return MarkedLayer.sourceFiles(lab.checks()).stream()
            .filter(file -> byText.test(MarkedLayer.text(file))).map(Path::getFileName)
            .map(name -> name.toString().replace(".java", "")).collect(Collectors.toSet());
    }

    /** Each process has a folder of its own, so that proofs of several labs can run at the same time. */
    private Path work() {
        var work = places.tried().resolve("process-" + ProcessHandle.current().pid());
        Runtime.getRuntime().addShutdownHook(new Thread(() -> Folders.deleteIfPossible(work)));
        return work;
    }

    private LabReport run(OwnBrokerSource source, String commandOrNull, Set<String> only) throws IOException {
        var work = work();
        return engine.check(lab.check().withSources(source.writeTo(work.resolve("sources"))).withWork(work)
            .withOnly(only).withMoment(CheckJob.When.ALWAYS).withJudge(OutsideRun.complete().of(commandOrNull)));
    }

    private List<String> inWords(LabReport report) {
        return ReportText.of(report, places.course().home(), true, true, false);
    }
}

package brokerfromscratch.lab.author;

import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.WrongUse;
import brokerfromscratch.lab.check.CheckEngine;
import brokerfromscratch.lab.check.CheckJob;
import brokerfromscratch.lab.check.LabReport;
import brokerfromscratch.lab.course.LayerLab;
import brokerfromscratch.lab.course.LearnerCode;
import brokerfromscratch.lab.demo.WholeBroker;
import brokerfromscratch.lab.main.AuthorTool;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "verify", description = {
    "Proves that the parts of a lab agree: texts, marks, checks, mistakes and alternative answers.",
    "The exit code is 1 if a proof fails."})
public final class VerifyCommand implements AuthorTool {
    private static final int THREADS = 2;

    @Parameters(paramLabel = "NN",
        arity = "0..*", description = "The numbers of labs (default: all).")
    private List<String> labs = List.of();

    @Option(names = "--texts", description = "Only the proofs that do not run any code.")
    private boolean textsOnly;

    @Option(names = "--build", description = "A quick run: leave out the finished layers and the moments, "
        + "and run one mistake of each step.")
    private boolean build;

    @Option(names = "--rest", description = "Leave out lab 02.")
    private boolean rest;

    private final AtomicInteger wrong = new AtomicInteger();
    private final Terminal terminal = Terminal.ofThisProcess();

    @Override
    public Integer call() throws IOException, InterruptedException {
        var repository = Repository.ofThisCommand();
        var all = LabPlaces.of(repository, labs);
        if (all.size() < labs.size()) {
            throw new WrongUse("labs 31 to 38 have proofs of their own: ./lab author stages");
        }
        if (textsOnly) {
            all.forEach(places -> verify(places, job -> null));
        } else {
            var waiting = new ConcurrentLinkedQueue<>(all);
            waiting.removeIf(places -> rest && places.lab().folder().startsWith("02-"));
            IntStream.range(0, Math.min(THREADS, all.size()))
                .mapToObj(_ -> CompletableFuture.runAsync(() -> verifyEach(waiting, repository), Thread.ofPlatform()::start))
                .toList().forEach(CompletableFuture::join);
            if (!build) {
                verifyTogether(all, repository);
            }
        }
        return wrong.get() == 0 ? 0 : 1;
    }

    /** Takes labs until none is left. Much of the time is spent waiting, so two processes are faster than one. */
    private void verifyEach(Queue<LabPlaces> waiting, Repository repository) {
        try (var engine = CheckEngine.open(repository)) {
            for (var places = waiting.poll(); places != null; places = waiting.poll()) {
                verify(places, engine::check);
            }
        }
    }

    /** Proves that correct answers work in a complete broker, as with --mine. Each run has one answer of each lab. */
    private void verifyTogether(List<LabPlaces> all, Repository repository) throws IOException, InterruptedException {
        var answers = new LinkedHashMap<LayerLab, List<Path>>();
        all.forEach(places -> answers.put(places.course().layerFor("author verify"), Catalogue.programs(places)));
        answers.values().removeIf(List::isEmpty);
        var runs = answers.values().stream().mapToInt(List::size).max().orElse(0);
        for (int run = 0; run < runs; run++) {
            var folders = new LinkedHashMap<LayerLab, Path>();
            for (var lab : answers.entrySet()) {
                folders.put(lab.getKey(), lab.getValue().get(run % lab.getValue().size()));
            }
            var code = LearnerCode.ofAnswers(repository, folders);
            var against = new ArrayList<>(code.problems());
            against.addAll(new WholeBroker(repository).problemsWith(code.classPath()));
            var names = folders.entrySet().stream().map(answer -> answer.getKey().lab() + " " + answer.getValue().getFileName())
                .collect(Collectors.joining(", "));
            var proof = new Proof("these correct answers work together in a complete broker: " + names, against);
            terminal.say("%s", proof.inWords());
            wrong.addAndGet(against.isEmpty() ? 0 : 1);
        }
    }

    /** Shows the results of a lab together, when they are complete. */
    private void verify(LabPlaces places, Function<CheckJob, LabReport> engine) {
        var began = System.nanoTime();
        var lines = new ArrayList<>(List.of(places.lab().folder()));
        var verification = new Verification(places, engine, proof -> lines.add(proof.inWords()));
        verification.readTexts();
        if (!textsOnly) {
            verification.runChecks(build);
        }
        var result = verification.wrong() == 0 ? "%s holds: %d proofs" : "%s does not hold: %3$d of %2$d proofs fail";
        lines.add((result + ", %4$.1f s.").formatted(places.lab().folder(), verification.count(), verification.wrong(),
                (System.nanoTime() - began) / 1e9));
        terminal.say("%s", String.join(System.lineSeparator(), lines));
        wrong.addAndGet(verification.wrong());
    }
}

package brokerfromscratch.lab.pages;

import brokerfromscratch.brokers.machine.BrokerFailure;
import brokerfromscratch.brokers.machine.Maven;
import brokerfromscratch.brokers.machine.Stamp;
import brokerfromscratch.lab.Build;
import brokerfromscratch.lab.Jdk;
import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Builds the book or the slides with Maven if a source has changed. */
final class BookBuild {
    private static final String PROGRESS = "[site] ";
    private static final Pattern PROBLEM =
        Pattern.compile("(?:(?:book|slides|labs|solutions|mini-broker)[/\\\\]\\S+|\\w+\\.md)(?::\\d+)?: .*");

    private final Repository repository;
    private final Terminal terminal;

    BookBuild(Repository repository, Terminal terminal) {
        this.repository = repository;
        this.terminal = terminal;
    }

    void print(Publication reading) throws IOException {
        print(reading, null, () -> {});
    }

    /**
     * Returns when all pages are built. Only one build runs at a time, because they all write into the book's folder.
     *
     * @param first     the page of the book that a reader is waiting for, or null
     * @param showFirst is called with each report of progress. The generator begins to report when that page is readable
     */
    void print(Publication reading, String first, Runnable showFirst) throws IOException {
        if (Stamp.ofPages(repository.root(), reading.job()).isCurrent()) {
            return;
        }
        try (var lock = Build.lock(repository.root(), "pages")) {
            var stamp = Stamp.ofPages(repository.root(), reading.job());
            if (!stamp.isCurrent()) {                   // another terminal may have built them in the meantime
                rebuild(reading, stamp, first, showFirst);
            }
        }
    }

    private void rebuild(Publication reading, Stamp stamp, String first, Runnable showFirst) throws IOException {
        terminal.say(Files.exists(reading.frontPage(repository)) ? "A page has changed, so Maven is rebuilding the %s."
            : "Maven is building the %s for the first time and downloading what it needs.", reading.title());
        var began = System.nanoTime();
        try {
            build(new Maven(repository.root(), reading.job()), reading, first, showFirst);
        } catch (BrokerFailure e) {
            if (!Files.exists(repository.bundledRepository()) || !Files.exists(reading.frontPage(repository))) {
                Jdk.requireCompiler();              // a better explanation than Maven's
                throw e;
            }
            // In a class without Maven or a network, a line that a learner adds to a check must not cost them the book.
            terminal.say("%s", e.getMessage().lines().findFirst().orElse("").replaceFirst(":$", "."));
            terminal.say("You'll see the %s without that change.", reading.title());
            return;
        }
        stamp.save(reading.results(repository));
        terminal.say("Built in %d s.", (System.nanoTime() - began) / 1_000_000_000);
        terminal.say("");
    }

    /** Makes no jars, because it would replace the jar of a broker that runs in another terminal. */
    private void build(Maven maven, Publication reading, String first, Runnable showFirst) throws IOException {
        var arguments = new ArrayList<>(List.of("-Dlab.jars", "-pl", reading.module(), "-am", "process-classes"));
        if (reading == Publication.PAPER || reading == Publication.EPUB) {
            arguments.add("-P" + maven.job());
        }
        if (first != null) {
            new DraftFolder(reading.folder(repository)).startWith(first);
            arguments.add("-Dbook.drafts");
        }
        try {
            maven.run("build the " + reading.title(), line -> report(line, showFirst), arguments.toArray(String[]::new));
        } catch (BrokerFailure e) {
            var problems = Files.readAllLines(maven.log()).stream().filter(PROBLEM.asMatchPredicate())
                .map(line -> System.lineSeparator() + "  " + line).collect(Collectors.joining());
            throw problems.isEmpty() ? e : new LabException("it cannot be built:" + problems, e);
        }
    }

    private void report(String line, Runnable showFirst) {
        if (line.startsWith(PROGRESS)) {
            showFirst.run();
            terminal.say("  %s", line.substring(PROGRESS.length()));
        }
    }
}

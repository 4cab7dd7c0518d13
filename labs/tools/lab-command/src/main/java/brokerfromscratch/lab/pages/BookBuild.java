package brokerfromscratch.lab.pages;

import brokerfromscratch.lab.ChildProcess;
import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.OperatingSystem;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Builds the book or the slides with Maven if a source is newer. */
final class BookBuild {
    /** Measured with a local repository that had only what the other commands need: 60.8 MB. */
    static final int DOWNLOAD_MB = 61;

    /** What a PDF or an EPUB needs in addition, measured in the same way. */
    static final int PAPER_MB = 6;
    static final int EPUB_MB = 14;

    private static final Pattern PROBLEM = Pattern.compile("(?:book|slides|labs|solutions)[/\\\\]\\S+(?::\\d+)?: .*");
    private static final Pattern COLOUR = Pattern.compile("\u001b\\[[0-9;]*m");

    private final Repository repository;
    private final Terminal terminal;

    BookBuild(Repository repository, Terminal terminal) {
        this.repository = repository;
        this.terminal = terminal;
    }

    void print(Publication reading) throws IOException, InterruptedException {
        if (reading.isUpToDate(repository)) {
            return;
        }
        var again = Files.exists(reading.frontPage(repository));
        terminal.say(again ? "A page has changed, so Maven builds the %s again." : firstTime(reading), reading.title());
        var began = System.nanoTime();
        build(reading);
        terminal.say("Built in %d s.", (System.nanoTime() - began) / 1_000_000_000);
        terminal.say("");
    }

    private static String firstTime(Publication reading) {
        var megabytes = DOWNLOAD_MB + switch (reading) {
            case BOOK, SLIDES -> 0;
            case PAPER -> PAPER_MB;
            case EPUB -> EPUB_MB;
        };
        return "Maven builds the %s for the first time. It downloads what is missing: up to " + megabytes
            + " MB," + System.lineSeparator() + "which it keeps in its own folder (~/.m2).";
    }

    private void build(Publication reading) throws IOException, InterruptedException {
        var log = repository.root().resolve("target/lab/" + reading.name().toLowerCase(Locale.ROOT) + ".log");
        Files.createDirectories(log.getParent());
        var maven = new ProcessBuilder(command(reading)).directory(repository.root().toFile())
            .redirectInput(OperatingSystem.nullDevice()).redirectErrorStream(true).redirectOutput(log.toFile());
        var exit = started(maven).waitFor();
        if (exit != 0) {
            throw new LabException(whatWentWrong(Files.readAllLines(log), log));
        }
    }

    private static Process started(ProcessBuilder maven) {
        try {
            return maven.start();
        } catch (IOException e) {
            throw new LabException("Maven cannot be started (" + e.getMessage() + "); "
                + OperatingSystem.labCommand() + " doctor explains more", e);
        }
    }

    /** Makes no jars, because it would replace the jar of a broker that runs in another terminal. */
    private static List<String> command(Publication reading) {
        var command = new ArrayList<>(ChildProcess.maven());
        command.addAll(List.of("-B", "-q", "-Dlab.jars", "-pl", reading.module(), "-am", "process-classes"));
        if (reading == Publication.PAPER || reading == Publication.EPUB) {
            command.add(reading == Publication.PAPER ? "-Ppaper" : "-Pepub");
        }
        return command;
    }

    private String whatWentWrong(List<String> said, Path log) {
        var plain = said.stream().map(line -> COLOUR.matcher(line).replaceAll("")).toList();
        var problems = plain.stream().filter(line -> PROBLEM.matcher(line).matches()).toList();
        var shown = problems.isEmpty() ? plain.stream().filter(line -> line.startsWith("[ERROR] ")).limit(5).toList() : problems;
        return "it cannot be built:"
            + shown.stream().map(line -> System.lineSeparator() + "  " + line).collect(Collectors.joining())
            + System.lineSeparator() + "Maven's complete output: " + repository.show(log);
    }
}

package brokerfromscratch.lab;

import static java.util.function.Predicate.not;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Prints the help and the list of the incidents from the manuals, so that nobody waits for a build to read them. */
public final class HelpPages {
    private static final Pattern INCIDENT = Pattern.compile("\\| (\\w+) \\| (easy|medium|hard) \\| (.+) \\|");

    private HelpPages() {}

    /** Returns whether the arguments ask for one of these texts, after printing it. */
    public static boolean answer(Path root, String... arguments) throws IOException {
        var text = List.<String>of();
        if (asksForHelp(arguments)) {
            text = helpOf(Files.readAllLines(root.resolve("labs/tools/lab-command/COMMANDS.md")), arguments);
        } else if (asksForIncidents(arguments)) {
            text = incidentsOf(Files.readAllLines(root.resolve("labs/tools/incidents/README.md")));
        }
        text.forEach(System.out::println);
        return !text.isEmpty();
    }

    static boolean asksForHelp(String... arguments) {
        return arguments.length > 0 && arguments[0].equals("help")
            || Stream.of(arguments).anyMatch(List.of("-h", "--help")::contains);
    }

    /** Returns the code block below the heading of the named command, or below {@code ## lab} if the page has no such command. */
    static List<String> helpOf(List<String> page, String... arguments) {
        var heading = "## lab";
        for (var word : arguments) {
            if (page.contains(heading + " " + word)) {
                heading += " " + word;
            }
        }
        return page.stream().dropWhile(not(heading::equals)).dropWhile(not("```"::equals)).skip(1)
            .takeWhile(not("```"::equals)).toList();
    }

    static boolean asksForIncidents(String... arguments) {
        return String.join(" ", arguments).replaceAll(" --seed[ =]-?\\d+", "").matches("incident( list)?");
    }

    /** Returns the list of the incidents, from the table of their page. */
    static List<String> incidentsOf(List<String> page) {
        var rows = page.stream().map(INCIDENT::matcher).filter(row -> row.matches())
            .map(row -> "  %-12s %-8s %s".formatted(row.group(1), row.group(2), row.group(3)));
        var above = "Each incident is a running cluster with a problem. Find the cause, and repair it in any way that works.";
        var below = Stream.of("", "Begin with: ./lab incident rotterdam", "For a surprise: ./lab incident random");
        return Stream.concat(Stream.concat(Stream.of(above, ""), rows), below).toList();
    }
}

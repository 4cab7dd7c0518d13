package brokerfromscratch.lab;

import static java.util.function.Predicate.not;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Prints the help and the list of the incidents from the manuals, so that nobody waits for a build to read them. */
public final class HelpPages {
    private static final Pattern INCIDENT = Pattern.compile("\\| (\\w+) \\| (easy|medium|hard) \\| (.+) \\|");
    private static final String ROOT_HEADING = "### lab";

    private HelpPages() {}

    /** Returns whether the arguments ask for one of these texts, after printing it. */
    public static boolean answer(Path root, String... arguments) throws IOException {
        var text = List.<String>of();
        if (asksForHelp(arguments)) {
            text = helpOf(Files.readAllLines(root.resolve("labs/tools/lab-command/COMMANDS.md")), arguments);
        } else if (asksForIncidents(arguments) && !Files.exists(new Repository(root).progressFile())) {
            text = incidents(root, Set.of());               // only the built command can read what is repaired
        }
        text.forEach(System.out::println);
        return !text.isEmpty();
    }

    static boolean asksForHelp(String... arguments) {
        return arguments.length > 0 && arguments[0].equals("help")
            || Stream.of(arguments).anyMatch(List.of("-h", "--help")::contains);
    }

    /** Returns the code block below the heading of the named command, or below {@code ### lab} if there is no such command. */
    public static List<String> helpOf(List<String> page, String... arguments) {
        var heading = ROOT_HEADING;
        for (var word : arguments) {
            if (page.contains(heading + " " + word)) {
                heading += " " + word;
            }
        }
        return heading.equals(ROOT_HEADING) && List.of(arguments).contains("--all") ? allCommands(page) : below(heading, page);
    }

    /** Returns what {@code lab --help --all} prints: the first line of each command's description, under the page's titles. */
    private static List<String> allCommands(List<String> page) {
        var shortHelp = below(ROOT_HEADING, page);
        var lines = new ArrayList<>(shortHelp.subList(0, shortHelp.indexOf("")));
        for (var line : page.subList(page.indexOf(ROOT_HEADING), page.size())) {
            if (line.startsWith("## ")) {
                lines.addAll(List.of("", line.substring("## ".length()) + ":"));
            } else if (line.matches(ROOT_HEADING + " \\S+")) {
                var summary = below(line, page).stream().skip(1).filter(text -> !text.startsWith(" ")).findFirst().orElseThrow();
                lines.add("  %-11s %s".formatted(line.substring(ROOT_HEADING.length() + 1), summary));
            }
        }
        lines.addAll(List.of("", shortHelp.getLast()));
        return lines;
    }

    private static List<String> below(String heading, List<String> page) {
        return page.stream().dropWhile(not(heading::equals)).dropWhile(not("```"::equals)).skip(1)
            .takeWhile(not("```"::equals)).toList();
    }

    static boolean asksForIncidents(String... arguments) {
        return String.join(" ", arguments).replaceAll(" --seed[ =]-?\\d+", "").matches("incident( list)?");
    }

    /** Returns the list of the incidents, from the table of their page. */
    public static List<String> incidents(Path root, Set<String> repaired) throws IOException {
        var rows = Files.readAllLines(root.resolve("labs/tools/incidents/README.md")).stream().map(INCIDENT::matcher)
            .filter(row -> row.matches()).toList();
        var lines = new ArrayList<>(List.of(
            "Each incident is a running cluster with a problem. Find the cause and repair it in any way that works.", ""));
        rows.forEach(row -> lines.add("  %-12s %-8s %s%s".formatted(row.group(1), row.group(2),
            repaired.isEmpty() ? "" : "%-10s".formatted(repaired.contains(row.group(1)) ? "repaired" : ""), row.group(3))));
        lines.add("");
        lines.add(rows.stream().map(row -> row.group(1)).filter(not(repaired::contains)).findFirst()
            .map(name -> (repaired.isEmpty() ? "Begin with" : "Next") + ": ./lab incident " + name)
            .orElse("You've repaired all of them."));
        lines.add("For a surprise: ./lab incident random");
        lines.add("Three in a row, with your own code: ./lab incident night");
        return lines;
    }
}

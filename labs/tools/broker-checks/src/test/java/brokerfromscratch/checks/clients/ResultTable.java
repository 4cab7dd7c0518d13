package brokerfromscratch.checks.clients;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The table of all clients, in Markdown: a column for each client, a row for the scenarios with the same results, and a
 * numbered list of remarks. In CLIENTS.md, it is between two comments.
 */
final class ResultTable {
    static final String PAGE = "mini-broker/CLIENTS.md";
    static final String BEGIN = "<!-- clients: written by `./lab author clients --write` -->";
    static final String ALL_PASS = "Every client passes these scenarios: ";
    static final String END = "<!-- clients: end -->";

    private final List<ClientReport> reports;
    private final Collection<Scenario> scenarios;
    private final Map<String, Integer> remarks = new LinkedHashMap<>();       // the remark, its number

    ResultTable(List<ClientReport> reports) {
        this(reports, List.of(Scenario.values()));
    }

    ResultTable(List<ClientReport> reports, Collection<Scenario> scenarios) {
        this.reports = reports;
        this.scenarios = scenarios;
    }

    /** Without the two comments. */
    String markdown() {
        var lines = new ArrayList<String>();
        var passedByAll = scenarios.stream().filter(this::isPassedByAll).toList();
        if (!passedByAll.isEmpty()) {
            var titles = passedByAll.stream().map(Scenario::title).collect(Collectors.joining(", "));
            lines.addAll(List.of("", ALL_PASS + titles + ".", ""));
        }
        lines.add(row("Scenario", reports.stream().map(ClientReport::heading).toList()));
        lines.add(row("---", reports.stream().map(report -> "---").toList()).replace(" ", ""));
        var titlesByCells = new LinkedHashMap<List<String>, List<String>>();
        for (var scenario : scenarios.stream().filter(each -> !passedByAll.contains(each)).toList()) {
            var cells = reports.stream().map(report -> cell(report.outcomes().get(scenario))).toList();
            titlesByCells.computeIfAbsent(cells, _ -> new ArrayList<>()).add(scenario.title());
        }
        titlesByCells.forEach((cells, titles) -> lines.add(row(String.join(", ", titles), cells)));
        if (!remarks.isEmpty()) {
            lines.add("");
            remarks.forEach((remark, number) -> lines.add(number + ". " + remark));
        }
        return String.join("\n", lines) + "\n";
    }

    private boolean isPassedByAll(Scenario scenario) {
        return reports.stream().allMatch(report -> report.outcomes().get(scenario).equals(new Outcome(Outcome.Kind.OK, "")));
    }

    private String cell(Outcome outcome) {
        if (outcome.remark().isEmpty()) {
            return outcome.word();
        }
        return outcome.word() + " [" + remarks.computeIfAbsent(outcome.remark(), remark -> remarks.size() + 1) + "]";
    }

    private static String row(String first, List<String> others) {
        return "| " + first + " | " + others.stream().map(cell -> cell.replace("|", "\\|")).collect(Collectors.joining(" | "))
            + " |";
    }

    /** Replaces the text between the two comments in {@code file}. */
    void write(Path file) throws IOException {
        var text = Files.readString(file);
        var begin = text.indexOf(BEGIN);
        var end = text.indexOf(END, Math.max(begin, 0));
        if (begin < 0 || end < 0) {
            throw new IllegalStateException("there is no place for the table in " + file + ": two lines are missing, " + BEGIN
                + " and " + END);
        }
        Files.writeString(file, text.substring(0, begin + BEGIN.length()) + "\n" + markdown() + text.substring(end));
    }
}

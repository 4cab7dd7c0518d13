package brokerfromscratch.lab.main;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * Lists the commands. {@code lab --help} has those of a first evening, beginning with the recommended route. With
 * {@code --all}, it has all of them by purpose, and those without a group come last.
 */
final class CommandGroups implements IHelpSectionRenderer {
    private static final List<String> WORK = List.of("start", "watch", "check", "moment");
    private static final List<String> STUCK = List.of("hint", "solution", "reset", "which");
    static final Map<String, List<String>> GROUPS = groups();
    private static final String FIRST_EVENING = """

        We recommend that you build the small broker, task by task:
          start --tasks   Begins the route and gives you the first task.
          watch           Shows your task and tests it whenever you save.
          hint            Helps when you're stuck.
          check           Checks your step or lab, and shows a Kafka client using it.
          start           Goes on to the next task.
          book            Shows the book in your browser.

        In a lab of the large broker, you complete one layer. The same commands work:
          start 02        Opens lab 02 and shows which file to edit.
          break           Runs the failure that opens its chapter.
          moment          Lets a Kafka client use your code after any green step.
        ./lab demo kills a broker under load. ./lab doctor checks this computer.
        ./lab --help --all lists the other commands.
        """;

    private static Map<String, List<String>> groups() {
        var groups = new LinkedHashMap<String, List<String>>();
        groups.put("Work through the labs", WORK);
        groups.put("Stuck", STUCK);
        groups.put("Read", List.of("book", "slides"));
        groups.put("Try it", List.of("demo", "run", "console", "look", "kafka", "zookeeper", "site", "connect", "compare"));
        groups.put("Look inside", List.of("break", "diagnose", "incident", "jshell"));
        groups.put("In a class", List.of("hand-in", "grade"));
        groups.put("Set up", List.of("doctor", "import", "completion"));
        groups.put("For authors", List.of("author"));
        return Collections.unmodifiableMap(groups);
    }

    /** Returns true for a command with which a learner does a lab. */
    static boolean isForLabs(String command) {
        return WORK.contains(command) || STUCK.contains(command);
    }

    static void arrange(CommandLine lab) {
        lab.getHelpSectionMap().remove(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING);
        lab.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, new CommandGroups());
    }

    @Override
    public String render(Help help) {
        if (!Boolean.TRUE.equals(help.commandSpec().findOption("--all").getValue())) {
            return FIRST_EVENING.replace("\n", System.lineSeparator());
        }
        var text = new StringBuilder();
        var others = new TreeSet<>(help.subcommands().keySet());
        GROUPS.forEach((title, names) -> {
            append(title, names, help, text);
            names.forEach(others::remove);
        });
        append("More", List.copyOf(others), help, text);
        return text.append(System.lineSeparator()).toString();
    }

    private static void append(String title, List<String> names, Help help, StringBuilder text) {
        var existing = names.stream().filter(help.subcommands()::containsKey).toList();
        if (!existing.isEmpty()) {
            text.append("%n%s:%n".formatted(title));
            existing.forEach(name -> text.append("  %-11s %s%n".formatted(name, firstLine(help.subcommands().get(name)))));
        }
    }

    private static String firstLine(Help command) {
        var description = command.commandSpec().usageMessage().description();
        return description.length == 0 ? "" : description[0].formatted();
    }
}

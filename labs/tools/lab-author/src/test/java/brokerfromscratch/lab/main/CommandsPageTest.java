package brokerfromscratch.lab.main;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.HelpPages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** The test is in this module, because only its class path has the commands for authors, too. */
@DisplayName("COMMANDS.md, from which the help comes before the first build,")
class CommandsPageTest {
    private static final Path PAGE = Path.of("../lab-command/COMMANDS.md");
    private static final String MARK = "CONTRIBUTING.md says how. -->\n";

    @Test
    @DisplayName("has the help of each command, as the command itself prints it, apart from the line on --help")
    void agrees() throws IOException {
        var page = Files.readString(PAGE);
        var expected = page.substring(0, page.indexOf(MARK) + MARK.length()) + generated();
        if (Boolean.getBoolean("commands.update")) {
            Files.writeString(PAGE, expected);
        }

        assertThat(PAGE).as("labs/tools/lab-command/COMMANDS.md is stale; run: mvn verify -Pgenerate")
            .usingCharset(UTF_8).hasContent(expected);
        var lab = Lab.commandLine();
        lab.parseArgs("--help", "--all");
        assertThat(HelpPages.helpOf(expected.lines().toList(), "--help", "--all")).as("the list of all commands")
            .containsExactlyElementsOf(helpOf(lab));
    }

    /** Returns the short help, then the commands by purpose, beginning with a learner's. */
    private static String generated() {
        var lab = Lab.commandLine();
        var text = new StringBuilder("\n## Where to begin\n" + section("lab", lab));
        CommandGroups.GROUPS.forEach((title, names) -> {
            text.append("\n## ").append(title).append('\n');
            names.forEach(name -> text.append(sections(lab.getSubcommands().get(name))));
        });
        return text.toString();
    }

    private static String section(String heading, CommandLine command) {
        return "\n### " + heading + "\n\n```\n" + String.join("\n", helpOf(command)) + "\n```\n";
    }

    private static List<String> helpOf(CommandLine command) {
        return command.getUsageMessage().lines().filter(line -> !line.startsWith("  -h, --help ")).map(String::stripTrailing)
            .toList();
    }

    private static String sections(CommandLine command) {
        return section(command.getCommandSpec().qualifiedName(), command)
            + command.getSubcommands().values().stream().filter(each -> !each.getCommandSpec().usageMessage().hidden())
                .map(CommandsPageTest::sections).collect(Collectors.joining());
    }
}

package minibroker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The tables of a manual that come from the code. Each follows a line {@code <!-- generated: WHAT -->}. */
final class GeneratedTables {
    private static final Pattern TABLE = Pattern.compile("<!-- generated: (.+) -->\n(?:\n(?:_.*_\n\n)?(?:\\|.*\n)+)?");

    private GeneratedTables() {}

    /**
     * Fails if a table is out of date. With {@code -Dpages.update}, it writes the page first.
     *
     * @param tableOf returns the rows for a WHAT, beginning with the header, or with a caption as a row of one cell. It is
     *                called in the order of the page
     */
    static void check(Path page, Function<String, List<List<String>>> tableOf) throws IOException {
        var expected = TABLE.matcher(Files.readString(page).replace("\r\n", "\n")).replaceAll(table -> Matcher.quoteReplacement(
                "<!-- generated: " + table.group(1) + " -->\n\n" + markdown(tableOf.apply(table.group(1)))));
        if (Boolean.getBoolean("pages.update")) {
            Files.writeString(page, expected);
        }
        assertThat(page).as("mini-broker/%s is stale; run: mvn verify -Pgenerate", page)
                .usingCharset(StandardCharsets.UTF_8).hasContent(expected);
    }

    private static String markdown(List<List<String>> rows) {
        if (rows.getFirst().size() == 1) {
            return "_" + rows.getFirst().getFirst() + "_\n\n" + markdown(rows.subList(1, rows.size()));
        }
        var text = new StringBuilder(line(rows.get(0)) + "|---".repeat(rows.get(0).size()) + "|\n");
        rows.stream().skip(1).map(GeneratedTables::line).forEach(text::append);
        return text.toString();
    }

    private static String line(List<String> cells) {
        return "| " + String.join(" | ", cells) + " |\n";
    }
}

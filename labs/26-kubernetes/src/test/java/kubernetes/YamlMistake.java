package kubernetes;

import java.io.StringReader;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.MarkedYAMLException;

/**
 * The place where a text stops being YAML. The parser only tells where it gave up, and after an open quote, that can be many
 * lines later. So this looks for the longest beginning of the text that is still YAML.
 *
 * @param line counted from 1
 */
record YamlMistake(int line, String words) {
    private static final String NO_COLON = "a key needs a colon, and a space between the colon and its value.";
    private static final Pattern BLANK = Pattern.compile("\\s*(#.*)?");
    /** The group is the indentation, with the dash of a list's item. */
    private static final Pattern WITHOUT_KEY = Pattern.compile("( *(?:- +)?)\\w(?:(?!:(?:\\s|$))[^#])*(?:#.*)?");

    static YamlMistake in(String text, MarkedYAMLException error) {
        var gaveUpAt = error.getProblemMark().getLine() + 1;
        var lines = text.lines().toList();
        var line = Math.min(gaveUpAt, lines.size());
        while (errorIn(lines.subList(0, line - 1)).isPresent()) {
            line--;
        }
        var upToIt = lines.subList(0, line);
        var first = errorIn(upToIt).orElse(error);
        if ("while scanning a quoted scalar".equals(first.getContext())) {
            return new YamlMistake(line, "a quote is opened in this line, but not closed.");
        } else if (error.getProblem().contains("TAB")) {
            return new YamlMistake(gaveUpAt, "there is a tab. YAML allows only spaces before a key.");
        } else if (error.getProblem().contains("'@'")) {
            return new YamlMistake(gaveUpAt, "in YAML, no word may begin with @. Write it in quotes: \"@probe\"");
        }
        return keyWithoutColon(upToIt).orElse(new YamlMistake(line, inWords(first)));
    }

    private static Optional<MarkedYAMLException> errorIn(List<String> lines) {
        try {
            new Yaml().composeAll(new StringReader(String.join("\n", lines) + "\n")).forEach(document -> {});
            return Optional.empty();
        } catch (MarkedYAMLException e) {
            return Optional.of(e);
        }
    }

    /** Without its colon, the first key of a block is a valid text. Only the next key, here the last line, is an error. */
    private static Optional<YamlMistake> keyWithoutColon(List<String> lines) {
        var before = lines.size() - 2;
        while (before >= 0 && BLANK.matcher(lines.get(before)).matches()) {
            before--;
        }
        var text = WITHOUT_KEY.matcher(before < 0 ? "" : lines.get(before));
        var continuesIt = text.matches() && lines.get(lines.size() - 1).startsWith(" ".repeat(text.end(1)));
        return continuesIt ? Optional.of(new YamlMistake(before + 1, NO_COLON)) : Optional.empty();
    }

    private static String inWords(MarkedYAMLException error) {
        return switch (String.valueOf(error.getContext())) {
            case "while scanning a simple key" -> NO_COLON;
            case "while parsing a flow sequence", "while parsing a flow mapping" ->
                "a bracket is opened in this line, and a comma or the closing bracket is missing.";
            default -> "this is not YAML: " + error.getProblem() + ". Is the indentation right?";
        };
    }
}

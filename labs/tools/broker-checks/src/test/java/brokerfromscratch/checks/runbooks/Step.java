package brokerfromscratch.checks.runbooks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A numbered step on the runbooks' page.
 *
 * @param title its first bold words
 * @param listing its block of settings or JSON, or an empty string
 */
record Step(String title, List<String> commands, String listing) {
    private static final Path PAGE = Path.of("../../../book/runbooks.adoc");
    private static final Pattern BLOCK = Pattern.compile("(?ms)^(\\[source,\\w+]\n)?----\n(.*?)\n----$");
    /** A line break that is inside neither a loop nor a chain of commands. */
    private static final String END_OF_COMMAND = "(?<!&&|; do)\n(?!done)";

    /** Returns the steps between the heading with this anchor and the next heading. */
    static List<Step> under(String anchor) throws IOException {
        var section = Files.readString(PAGE).split("\\[#" + anchor + "]\n.*\n")[1].split("(?m)^=+ ")[0];
        return Pattern.compile("(?m)^\\. ").splitAsStream(section).skip(1).map(Step::parse).toList();
    }

    private static Step parse(String text) {
        var commands = new ArrayList<String>();
        var listing = "";
        for (var block : BLOCK.matcher(text).results().toList()) {
            if (block.group(1) == null) {
                commands.addAll(List.of(block.group(2).split(END_OF_COMMAND)));
            } else {
                listing = block.group(2);
            }
        }
        var title = text.lines().findFirst().orElseThrow().replaceFirst("^(?:\\[\\[[\\w-]+]])?\\*(.+?)\\.?\\*.*", "$1");
        return new Step(title, commands, listing);
    }
}

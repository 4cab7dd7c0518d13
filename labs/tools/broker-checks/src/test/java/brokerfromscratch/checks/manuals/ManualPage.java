package brokerfromscratch.checks.manuals;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the Maven commands and the names of tests in a Markdown page. A table counts as one paragraph. */
record ManualPage(String text) {
    /** Text between backticks, or a command in a code block. */
    private static final Pattern CODE = Pattern.compile("(?m)`([^`\\r\\n]+)`|^ *(mvn .*)");
    private static final Pattern ARGUMENTS = Pattern.compile("[\"']?-(D|P|pl ).*");
    private static final Pattern TEST = Pattern.compile("[A-Z]\\w*(Test|Check)([.#]\\w+)?");
    private static final Pattern METHOD = Pattern.compile("[a-z][a-zA-Z0-9]*");
    private static final Pattern KAFKA_CLASS = Pattern.compile("(?:-Dclasses=|,)[a-z.]+\\.(\\w+Test)");

    /**
     * Returns each command, and also each list of arguments as a complete command. Arguments belong to the last command
     * before them in their paragraph, as in "the same with", or else to the page's first command.
     */
    List<MavenCommand> commands() {
        var commands = new ArrayList<MavenCommand>();
        for (var paragraph : paragraphs()) {
            var base = commands.isEmpty() ? new MavenCommand("mvn") : commands.get(0);
            for (var code : paragraph) {
                if (code.startsWith("mvn ")) {
                    base = new MavenCommand(code);
                    commands.add(base);
                } else if (ARGUMENTS.matcher(code).matches()) {
                    commands.add(base.with(code));
                }
            }
        }
        return commands;
    }

    /**
     * Returns the tests that are named outside {@code -Dtest}, as {@code Class} or {@code Class#method}. A single word that
     * follows a class in its paragraph is one of its methods.
     */
    List<String> tests() {
        var tests = new ArrayList<String>();
        for (var paragraph : paragraphs()) {
            var lastClass = "";
            for (var code : paragraph) {
                if (TEST.matcher(code).matches()) {
                    lastClass = code.split("[.#]")[0];
                    tests.add(code.replace(".java", "").replace('.', '#'));
                } else if (!lastClass.isEmpty() && METHOD.matcher(code).matches()) {
                    tests.add(lastClass + "#" + code);
                }
                KAFKA_CLASS.matcher(code).results().forEach(name -> tests.add(name.group(1)));
            }
        }
        return tests;
    }

    /** Returns the pieces of code in each paragraph. */
    private List<List<String>> paragraphs() {
        return Stream.of(text.split("\r?\n\r?\n")).map(paragraph ->
            CODE.matcher(paragraph).results().map(code -> code.group(code.group(1) != null ? 1 : 2)).toList()).toList();
    }
}

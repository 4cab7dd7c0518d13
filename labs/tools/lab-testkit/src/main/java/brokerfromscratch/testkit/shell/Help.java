package brokerfromscratch.testkit.shell;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Prints the parts of help.txt. The overview comes first, and each subject begins with a line {@code == name}. A subject is valid
 * input for JShell: comments that explain its commands, and then an example. Its lines need semicolons, because a terminal
 * can paste them as one input. A session with the small broker has a file of its own.
 */
final class Help {
    /** A comment that begins with a command, and its indented lines. */
    private static final Pattern ENTRY = Pattern.compile("(?m)^// ([\\w.]+\\(.*)(\\R//   .*)+");

    private Help() {}

    static void overview() {
        print(parts().get(0));
    }

    /** Prints a subject, or else the entries of a command, or else the subject that mentions a word, or a list of several. */
    static void about(String typed) {
        var word = typed.replaceFirst("\\(.*", "").strip().toLowerCase(Locale.ROOT);
        var subjects = subjects();
        var entries = entries(word);
        if (subjects.containsKey(word)) {
            print(subjects.get(word));
        } else if (!entries.isEmpty()) {
            entries.forEach(Help::print);
        } else {
            var mentions = subjects.keySet().stream()
                .filter(name -> name.contains(word) || subjects.get(name).toLowerCase(Locale.ROOT).contains(word)).toList();
            if (mentions.size() == 1) {
                print("// From help(\"" + mentions.get(0) + "\"):\n" + subjects.get(mentions.get(0)));
                return;
            }
            Screen.say("\"%s\" is no subject or command. %s: %s", typed,
                mentions.isEmpty() ? "The subjects are" : "These subjects mention it",
                Screen.list(mentions.isEmpty() ? subjects.keySet() : mentions));
        }
    }

    static List<String> entries(String command) {
        var call = Pattern.compile("(?i)\\b" + Pattern.quote(command) + "\\(").asPredicate();
        return subjects().entrySet().stream().flatMap(subject -> ENTRY.matcher(subject.getValue()).results()
            .filter(entry -> call.test(entry.group(1)))
            .map(entry -> entry.group() + "\n//   More: help(\"" + subject.getKey() + "\")")).toList();
    }

    static Map<String, String> subjects() {
        var subjects = new LinkedHashMap<String, String>();
        parts().stream().skip(1).map(part -> part.split("\\R", 2)).forEach(part -> subjects.put(part[0], part[1]));
        return subjects;
    }

    static List<String> parts() {
        try (var text = Help.class.getResourceAsStream(OwnBroker.isInUse() ? "help-own-broker.txt" : "help.txt")) {
            return List.of(new String(text.readAllBytes(), StandardCharsets.UTF_8).split("(?m)^== "));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void print(String text) {
        text.strip().lines().forEach(line -> Screen.say("%s", line));
    }
}

package brokerfromscratch.book;

import brokerfromscratch.lab.pieces.Task;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.yaml.snakeyaml.Yaml;

/**
 * A file in a lab's folder {@code mistakes}. The lab command's class {@code Mistake} explains the fields.
 *
 * @param name of the file, without {@code .yaml}
 */
record WrongAnswer(String name, Map<?, ?> yaml) {
    /** @param lab a name such as {@code 07-groups} */
    static List<WrongAnswer> allOf(Path root, String lab) throws IOException {
        var ofSmallBroker = root.resolve(SmallBrokerMacro.MODULE + "/answers/" + lab + "/mistakes");
        var folder = Files.isDirectory(ofSmallBroker) ? ofSmallBroker : root.resolve("solutions/" + lab + "/answers/mistakes");
        var answers = new ArrayList<WrongAnswer>();
        try (var files = Files.isDirectory(folder) ? Files.list(folder) : Stream.<Path>empty()) {
            for (var file : files.filter(each -> each.toString().endsWith(".yaml")).sorted().toList()) {
                answers.add(new WrongAnswer(file.getFileName().toString().replaceFirst("\\.yaml$", ""),
                    new Yaml().load(Files.readString(file))));
            }
        }
        return answers;
    }

    /** Returns a field, or an empty text if the file lacks it. */
    String text(String field) {
        return Objects.toString(yaml.get(field), "");
    }

    /** Returns the wrong body of the task that this is an answer to. */
    List<String> bodyOf(Task task) {
        var ours = String.join("\n", task.body()).stripIndent();
        return Task.bodyOf(yaml.containsKey("body") ? text("body") : ours.replace(text("replace"), text("with")));
    }
}

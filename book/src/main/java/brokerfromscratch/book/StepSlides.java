package brokerfromscratch.book;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.yaml.snakeyaml.Yaml;

/**
 * Makes the slide that a line {@code step::1[]} in a deck stands for. It tells the room what to do now, in which file, and for
 * how long. All of that comes from the lab's YAML file and its chapter, so a slide cannot be out of date.
 *
 * @param name of the deck, the chapter and the lab: {@code 07-groups}
 */
record StepSlides(Path root, String name) {
    /** The last sentence before the requirements ("Your code must"), and their list. */
    private static final Pattern REQUIREMENTS = Pattern.compile("([^.\\n]+)\\n\\n((?:\\. \\[\\[must-.*\\n)(?:.+\\n)*)");

    /** Writes the slides into {@code work}, and returns the deck with an include for each. Its lines keep their numbers. */
    String includedIn(String deck, Path work, Problems problems) throws IOException {
        var text = deck;
        for (var step : steps()) {
            var line = "step::" + step.get("number") + "[]\n";
            if (!text.contains("\n" + line)) {
                problems.add("slides/" + name + ".adoc", "each step needs a slide: add the line `" + line.strip() + "`");
            }
            var file = Files.createDirectories(work).resolve(name + "-" + step.get("number") + ".adoc");
            Files.writeString(file, slide(step) + (text.contains(line + "\n[.notes]") ? "" : notes(step)));
            text = text.replace("\n" + line, "\ninclude::" + Sources.slashes(file.toAbsolutePath()) + "[]\n");
        }
        if (text.contains("\nstep::")) {
            problems.add("slides/" + name + ".adoc", "a line with `step::` names a step that the lab does not have");
        }
        return text;
    }

    /** Returns the names of the files in which the learner writes. */
    List<String> files() throws IOException {
        return steps().stream().flatMap(step -> Stream.of(step.get("file").toString().split(", "))).distinct().toList();
    }

    private List<Map<?, ?>> steps() throws IOException {
        var yaml = LabSteps.of(root, name).yaml();
        Map<?, ?> lab = Files.exists(yaml) ? new Yaml().load(Files.readString(yaml)) : Map.of("steps", List.of());
        return ((List<?>) lab.get("steps")).stream().<Map<?, ?>>map(step -> (Map<?, ?>) step).toList();
    }

    private String slide(Map<?, ?> step) throws IOException {
        return """
            [.step]
            == Step %1$s%2$s: %3$s

            [.now]
            *%4$s minutes* %5$s

            %6$s

            [.commands]
            `./lab watch %7$s` checks each time you save. If you are stuck: `./lab hint %7$s %1$s`

            """.formatted(step.get("number"), step.get("kind").equals("stretch") ? ", if you want more" : "", step.get("title"),
            step.get("minutes"), LabSteps.of(root, name).place().apply(step), requirements(step.get("number")),
            name.substring(0, 2));
    }

    private String requirements(Object number) throws IOException {
        var chapter = "book/chapters/" + name + ".adoc";
        var text = Files.readString(root.resolve(chapter)).replace("\r\n", "\n");
        if (text.contains("tag::must-" + number + "[]")) {
            return "include::{root}/" + chapter + "[tag=must-" + number + "]";
        }
        var found = REQUIREMENTS.matcher(text.substring(Math.max(0, text.indexOf("tag::step-" + number + "[]"))));
        return found.find() ? found.group(1).strip() + "\n\n" + found.group(2).replaceAll("\\[\\[must-.*?]]", "") : "";
    }

    /** The first hint is a question that gives nothing away. */
    private static String notes(Map<?, ?> step) {
        var hint = (Map<?, ?>) ((List<?>) step.get("hints")).get(0);
        return """
            [.notes]
            --
            %d minute. If they work now, leave this slide open for %s minutes. Ask a pair that is stuck: pass:c[%s]
            --
            """.formatted(Timing.STEP_MINUTES, step.get("minutes"),
            hint.get("text").toString().strip().replaceAll("\\s+", " ").replace("]", "\\]"));
    }
}

package brokerfromscratch.book;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes the slide that a line {@code step::1[]} in a deck stands for. It tells the room what to do now, in which files, and for
 * how long. All of that comes from the lab's YAML file and its chapter, so a slide cannot be out of date.
 *
 * @param name of the deck, the chapter and the lab: {@code 07-groups}
 */
record StepSlides(Path root, String name) {
    private static final Pattern LINE = Pattern.compile("(?m)^step::(.*)$(?=(\\n\\n\\[\\.notes])?)");
    private static final Pattern ARGUMENTS = Pattern.compile("(\\d+)\\[(?:minutes=(\\d+)|(example))?]\\s*");
    /** The last sentence before the requirements ("Your code must"), and their list. */
    private static final Pattern REQUIREMENTS = Pattern.compile("([^.\\n]+)\\n\\n((?:\\. \\[\\[must-.*\\n)(?:(?!====).+\\n)*)");
    /** The first sentence after a step's minutes names its files and methods. */
    private static final Pattern FILES = Pattern.compile("(?m)^\\*\\d+ minutes\\* · (.*?)(?:\\. .*)?$");
    private static final Pattern LISTING = Pattern.compile("(?ms)^----$.*?^----$");
    private static final Pattern PROMISE = Pattern.compile("(?m)^\\*Your promise:\\* .+(?:\\n.+)*");

    /** @param part 0 for a complete step, or the number of its piece with the tag {@code must-N} in the chapter */
    record Step(Map<?, ?> yaml, int part, int minutes, boolean hasExample, boolean hasNotes) {
        Object number() {
            return yaml.get("number");
        }

        String title() {
            var remark = part > 1 ? ", continued" : yaml.get("kind").equals("stretch") ? ", if you want more" : "";
            var kind = yaml.containsKey("taskMinutes") ? "Your own design, step " : "Step ";
            return kind + number() + remark + ": " + yaml.get("title");
        }

        /** Returns {@code step-2}, or for a part, {@code step-1a}. */
        String id() {
            return "step-" + number() + (part == 0 ? "" : Character.toString('a' + part - 1));
        }
    }

    /** Returns what the deck's lines with {@code step::} stand for, in their order. */
    List<Step> in(String deck) throws IOException {
        var ofLab = steps();
        var found = new ArrayList<Step>();
        for (var line : LINE.matcher(deck).results().toList()) {
            var arguments = ARGUMENTS.matcher(line.group(1));
            var yaml = ofLab.stream()
                .filter(step -> arguments.matches() && step.get("number").toString().equals(arguments.group(1))).findFirst()
                .orElseThrow(() -> new IllegalArgumentException("`" + line.group() + "` is no step of lab " + name));
            var isPart = arguments.group(2) != null;
            var part = isPart ? 1 + (int) found.stream().filter(earlier -> earlier.yaml.equals(yaml)).count() : 0;
            var minutes = isPart ? Integer.parseInt(arguments.group(2)) : (int) yaml.get("minutes");
            found.add(new Step(yaml, part, minutes, arguments.group(3) != null, line.group(2) != null));
        }
        return found;
    }

    /** Writes the slides into {@code work}, and returns the deck with an include for each. Its lines keep their numbers. */
    String includedIn(String deck, Path work, Problems problems) throws IOException {
        var shown = in(deck);
        for (var step : steps()) {
            check(step, shown.stream().filter(each -> each.yaml.equals(step)).toList(), problems);
        }
        var text = deck;
        for (var step : shown) {
            var file = Files.createDirectories(work).resolve(name + "-" + step.id() + ".adoc");
            Files.writeString(file, slide(step) + (step.hasNotes ? "" : notes(step)));
            text = Sources.withInclude(text, LINE, file);
        }
        return text;
    }

    private void check(Map<?, ?> step, List<Step> slides, Problems problems) throws IOException {
        var where = "slides/" + name + ".adoc";
        var number = step.get("number");
        var parts = tagged("must-" + number).size();
        if (slides.isEmpty()) {
            problems.add(where, "each step needs a slide: add the line `step::" + number + "[]`");
        } else if (!step.get("minutes").equals(slides.stream().mapToInt(Step::minutes).sum())) {
            problems.add(where, "the parts of step %s must take %s minutes together".formatted(number, step.get("minutes")));
        } else if (slides.get(0).part > 0 && slides.size() != parts) {
            problems.add(where, "the chapter has %d parts of step %s, and the deck %d".formatted(parts, number, slides.size()));
        }
    }

    /** Returns the names of the files in which the learner writes. */
    List<String> files() throws IOException {
        return steps().stream().flatMap(step -> Stream.of(step.get("file").toString().split(", "))).distinct().toList();
    }

    private List<Map<?, ?>> steps() throws IOException {
        return LabSteps.of(root, name);
    }

    private String slide(Step step) throws IOException {
        var text = String.join("", tagged("step-" + step.number()));
        var example = LISTING.matcher(text).results().map(MatchResult::group).filter(listing -> step.hasExample).findFirst();
        var promise = PROMISE.matcher(text).results().map(found -> found.group() + "\n\n").findFirst().orElse("");
        var requirements = requirements(step, text).replaceAll("\\[\\[must-.*?]]", "").replaceFirst(";\\s*\\z", ".");
        return """
            [.step#%s]
            == %s

            [.now]
            *%d minutes* [.files]#%s#

            %s

            %s

            [.commands]
            %s

            """.formatted(step.id(), step.title(), step.minutes, place(step, text), example.orElse(""), promise + requirements,
            commands(step));
    }

    /** For the small broker, these slides are for a design of one's own, so they name no files. */
    private static String place(Step step, String text) {
        var files = FILES.matcher(text);
        return files.find() ? files.group(1) + (step.yaml.get("yours") == null ? "" : ": the whole class is yours")
            : "`" + LabSteps.OWN_BROKER + "`, with classes of your own";
    }

    private String commands(Step step) {
        var first = step.number().equals(1) && step.part <= 1 ? "`./lab start %1$s`, then " : "";
        return (first + "`./lab watch %1$s` · Details: chapter %1$s · Stuck? `./lab hint %1$s %2$s`")
            .formatted(name.substring(0, 2), step.number());
    }

    private String requirements(Step step, String text) throws IOException {
        var parts = tagged("must-" + step.number());
        if (parts.isEmpty()) {
            var found = REQUIREMENTS.matcher(text);
            return found.find() ? found.group(1).strip() + "\n\n" + found.group(2) : "";
        } else if (step.part <= 1) {
            return step.part == 0 ? String.join("", parts) : parts.get(0);
        }
        var earlier = parts.stream().limit(step.part - 1).flatMap(String::lines).filter(line -> line.startsWith(". ")).count();
        return "Your code must also\n\n[start=" + (earlier + 1) + "]\n"
            + parts.stream().skip(step.part - 1).limit(1).collect(Collectors.joining());
    }

    /** Returns the pieces of the chapter that have this tag. */
    private List<String> tagged(String tag) throws IOException {
        var chapter = LabSteps.chapter(root, name);
        return Pattern.compile("(?s)// tag::" + tag + "\\[]\n(.*?)// end::" + tag + "\\[]").matcher(chapter).results()
            .map(piece -> piece.group(1)).toList();
    }

    /** The first hint is a question that gives nothing away. */
    private static String notes(Step step) {
        var hint = (Map<?, ?>) ((List<?>) step.yaml.get("hints")).get(0);
        return """
            [.notes]
            --
            %d minute. If they work now, leave this slide open for %s minutes. Ask a pair that is stuck: pass:c[%s]
            --
            """.formatted(Timing.STEP_MINUTES, step.minutes,
            hint.get("text").toString().strip().replaceAll("\\s+", " ").replace("]", "\\]"));
    }
}

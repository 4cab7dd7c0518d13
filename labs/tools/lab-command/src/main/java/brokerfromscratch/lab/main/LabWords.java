package brokerfromscratch.lab.main;

import brokerfromscratch.lab.course.LearnerContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Finds the words of a command line that stand for a lab, a step or a task. The labels in a command's help say which of these it
 * takes, so no command has to know the spelling {@code 33.1}.
 *
 * @param words  the whole command line
 * @param places the indexes of those words
 * @param labels what the command expects there, such as {@code NN} and {@code STEP}
 */
record LabWords(String command, List<String> words, List<Integer> places, List<String> labels) {
    private static final Pattern STEP = Pattern.compile("([\\w-]+)\\.(\\d{1,9})");

    static LabWords in(CommandSpec lab, List<String> typed) {
        var words = typed.stream()
            .flatMap(word -> word.matches("--(lab|step|stub)=.+") ? Stream.of(word.split("=", 2)) : Stream.of(word)).toList();
        var name = words.stream().filter(lab.subcommands()::containsKey).findFirst();
        return name.map(found -> after(words.indexOf(found), lab.subcommands().get(found).getCommandSpec(), words))
            .orElse(new LabWords("", words, List.of(), List.of()));
    }

    private static LabWords after(int start, CommandSpec command, List<String> words) {
        var places = new ArrayList<Integer>();
        for (int i = start + 1; i < words.size(); i++) {
            var option = command.optionsMap().get(words.get(i));
            var values = words.stream().skip(i + 1L).takeWhile(word -> !word.startsWith("-"))
                .limit(option == null ? 0 : option.arity().max()).toList();
            if (!words.get(i).startsWith("-")) {
                places.add(i);
            } else if (!values.isEmpty() && option.paramLabel().matches("NN|TASK")) {
                return new LabWords(command.name(), words, List.of(i + 1), List.of(option.paramLabel()));
            } else if (!values.isEmpty() && words.get(i).equals("--step") && !values.get(0).matches("\\d+")) {
                places.addAll(List.of(i, i + 1));
            }
            i += values.size();
        }
        var labels = command.positionalParameters().stream().map(ArgSpec::paramLabel).toList();
        var takesLab = !labels.isEmpty() && labels.get(0).startsWith("NN");
        return new LabWords(command.name(), words, takesLab ? places : List.of(), labels);
    }

    /** Returns the command line with {@code 33 1} for {@code 33.1}, if it has such a word and the command takes a step. */
    Optional<List<String>> withStepApart() {
        return places.stream().findFirst().filter(any -> labels.contains("STEP")).flatMap(at -> asStep(words.get(at))
            .map(step -> Stream.of(words.subList(0, at), List.of(step.group(1), step.group(2)),
                words.subList(at + 1, words.size())).flatMap(List::stream).toList()));
    }

    List<String> named() {
        return places.stream().map(words::get).filter(word -> !word.startsWith("-")).limit(2).toList();
    }

    /** Returns the lab and the number of a step in either spelling, as groups 1 and 2. Neither has to exist. */
    Optional<MatchResult> step() {
        return Stream.concat(named().stream(), Stream.of(String.join(".", named()))).flatMap(word -> asStep(word).stream())
            .findFirst();
    }

    private static Optional<MatchResult> asStep(String word) {
        return Optional.of(STEP.matcher(word)).filter(Matcher::matches).map(Matcher::toMatchResult);
    }

    /** Returns the command to type, with other words in place of these and with the same options. */
    String with(Object... others) {
        var all = new ArrayList<String>();
        for (int i = 0; i < words.size(); i++) {
            if (!places.contains(i)) {
                all.add(words.get(i).matches("[\\w./:=,\\\\-]+") ? words.get(i) : '"' + words.get(i) + '"');
            } else if (i == places.get(0)) {
                Stream.of(others).map(String::valueOf).forEach(all::add);
            }
        }
        return LearnerContext.type(String.join(" ", all));
    }

    boolean has(String option) {
        return words.stream().anyMatch(word -> word.equals(option) || word.startsWith(option + "="));
    }

    /** Returns true if the command line has just these words in their places. */
    boolean are(Object... others) {
        return places.stream().map(words::get).limit(2).toList().toString().equalsIgnoreCase(List.of(others).toString());
    }
}

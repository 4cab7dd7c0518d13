package brokerfromscratch.lab.demo;

import brokerfromscratch.lab.course.Paragraph;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The recorded calls of a finale. It counts all of them, and keeps those that the story may tell. */
final class CallLog {
    private static final Set<String> TOLD = Set.of("Election.becomeCandidate", "Election.vote", "Election.state",
        "OffsetAndEpoch.compareTo", "InSyncReplicas.<init>", "InSyncReplicas.propose", "AcksAll.answer", "LogCopy.answered",
        "ProducerState.admit", "ProducerState.appended", "ProducerBatches.answerTo", "Purgatory.wake", "Fencing.commitError",
        "Segment.recover");
    private static final Comparator<RecordedCall> BY_TIME = Comparator.comparing(RecordedCall::ended);

    private final Map<String, Long> countByName = new HashMap<>();
    private final Map<String, List<RecordedCall>> byName = new HashMap<>();
    private final Map<String, RecordedCall> exceptionByName = new TreeMap<>();

    /** @param broker {@link RecordedCall#NO_BROKER} for the calls of an application */
    void read(int broker, Path file) throws IOException {
        if (Files.exists(file)) {           // this reader, unlike that of Files, accepts a character that SIGKILL has cut
            try (var lines = new BufferedReader(new InputStreamReader(Files.newInputStream(file), StandardCharsets.UTF_8))) {
                lines.lines().forEach(line -> RecordedCall.parse(broker, line).ifPresent(this::add));
            }
        }
    }

    /** Takes the calls in any order. */
    void add(RecordedCall call) {
        countByName.merge(call.name(), 1L, Long::sum);
        if (call.threw() && call.broker() != RecordedCall.NO_BROKER) {
            exceptionByName.merge(call.name(), call, BinaryOperator.minBy(BY_TIME));
        } else if (TOLD.contains(call.name())) {
            byName.computeIfAbsent(call.name(), name -> new ArrayList<>()).add(call);
        }
    }

    boolean has(WrittenMethods.Method method) {
        return countByName.containsKey(method.name());
    }

    /** Returns the calls of a method, the earliest first. Arguments and result are regular expressions. */
    Stream<RecordedCall> of(String name, String arguments, String result) {
        var hasArguments = Pattern.compile(arguments).asMatchPredicate();
        var hasResult = Pattern.compile(result).asMatchPredicate();
        return byName.getOrDefault(name, List.of()).stream()
            .filter(call -> hasArguments.test(call.arguments()) && hasResult.test(call.result())).sorted(BY_TIME);
    }

    /** Returns the first exception of each method in a broker. */
    Stream<RecordedCall> exceptions() {
        return exceptionByName.values().stream().sorted(BY_TIME);
    }

    /** Returns the calls of each class, lab by lab, and names the methods that this run did not need. */
    StoryPart counts(WrittenMethods written) {
        var total = countByName.values().stream().mapToLong(count -> count).sum();
        return new StoryPart(String.format(Locale.ROOT, "%,d recorded calls of your code", total), written.labs().stream()
            .map(lab -> StoryPart.Event.of("lab " + lab.substring(0, 2), counts(written.in(lab)))).toList());
    }

    private String counts(List<WrittenMethods.Method> methods) {
        var byType = methods.stream().filter(this::has).collect(Collectors
            .groupingBy(WrittenMethods.Method::type, LinkedHashMap::new, Collectors.summingLong(m -> countByName.get(m.name()))));
        var called = byType.entrySet().stream()
            .map(type -> String.format(Locale.ROOT, "%s%c%,d", type.getKey(), Paragraph.NO_BREAK, type.getValue()))
            .collect(Collectors.joining(", "));
        var idle = methods.stream().map(WrittenMethods.Method::name).filter(name -> !countByName.containsKey(name))
            .map(name -> name.replace(".<init>", "'s constructor")).collect(Collectors.joining(", "));
        if (called.isEmpty()) {
            return "no call";
        }
        return idle.isEmpty() ? called : called + "; not called: " + idle;
    }
}

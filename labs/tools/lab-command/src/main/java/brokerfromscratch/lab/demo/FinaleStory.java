package brokerfromscratch.lab.demo;

import brokerfromscratch.lab.course.Paragraph;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;

/**
 * Tells what the learner's methods did in the finale. Invariant: a sentence is told only together with a recorded call that shows
 * it, so a lab that the learner has not written has no sentence. A sentence says what the code decided, which may be wrong.
 */
final class FinaleStory {
    private static final int WIDTH = 80;
    private static final String INDENT = " ".repeat(13);
    private static final Comparator<RecordedCall> BY_TIME = Comparator.comparing(RecordedCall::ended);

    /** The victim is the broker that is killed, and "again" means after its restart. */
    private enum When { BEFORE_KILL, LAST_OF_VICTIM, AFTER_KILL, VICTIM_AGAIN, OTHERS_AGAIN }

    /**
     * What a call means. Its first occurrence is told, or the victim's last one.
     *
     * @param arguments a regular expression, like {@code result}
     */
    private record Scene(When when, String name, String arguments, String result, String meaning) {}

    private static final List<Scene> SCENES = List.of(
        new Scene(When.BEFORE_KILL, "PendingFetch.tryComplete", ".*", "false", "had nothing new for a Fetch, and let it wait"),
        new Scene(When.BEFORE_KILL, "ClassicGroup.sync", ".*", "\\{word-count.*", "gave Kafka Streams its partitions"),
        new Scene(When.LAST_OF_VICTIM, "AcksAll.answer", ".*", ".*\\[NONE]", "answered that its last batch was committed"),
        new Scene(When.AFTER_KILL, "Election.becomeCandidate", ".*", "", "became a candidate in a new epoch"),
        new Scene(When.AFTER_KILL, "Election.vote", ".*", "true", "gave a candidate its vote"),
        new Scene(When.AFTER_KILL, "Election.state", ".*", ".*hasWon=true.*", "counted a majority of the votes"),
        new Scene(When.AFTER_KILL, "InSyncReplicas.<init>", ".*", "", "began to lead a partition"),
        new Scene(When.AFTER_KILL, "ProducerBatches.answerTo", ".*", "Duplicate.*", "answered that it had this batch already"),
        new Scene(When.AFTER_KILL, "Fencing.commitError", ".*word-count.*", "NONE", "let Kafka Streams commit its offsets"),
        new Scene(When.VICTIM_AGAIN, "Segment.recover", ".*", "[1-9]\\d*", "opened the torn file, and cut off its tail"),
        new Scene(When.VICTIM_AGAIN, "LogCopy.answered", "[1-9].*", "", "copied batches that it had missed"),
        new Scene(When.OTHERS_AGAIN, "InSyncReplicas.propose", ".*, [1-9]\\d*", "\\[\\d, \\d, \\d]",
            "proposed that all three are in sync"));

    private final WrittenMethods written;
    private final WorstCrash.Times times;
    private final Map<String, Long> countByName = new HashMap<>();
    private final Map<String, RecordedCall> callByMeaning = new HashMap<>();

    FinaleStory(WrittenMethods written, WorstCrash.Times times) {
        this.written = written;
        this.times = times;
    }

    /** Takes the calls in any order, and keeps only those that it tells. */
    void add(RecordedCall call) {
        var name = call.name();
        countByName.merge(name, 1L, Long::sum);
        if (call.threw()) {
            callByMeaning.merge("got an exception from " + name, call, BinaryOperator.minBy(BY_TIME));
        }
        for (var scene : SCENES) {
            if (scene.name().equals(name) && isDue(scene, call) && call.result().matches(scene.result())
                    && call.arguments().matches(scene.arguments())) {
                callByMeaning.merge(scene.meaning(), call,
                    scene.when() == When.LAST_OF_VICTIM ? BinaryOperator.maxBy(BY_TIME) : BinaryOperator.minBy(BY_TIME));
            }
        }
    }

    private boolean isDue(Scene scene, RecordedCall call) {
        var isVictims = call.broker() == times.victim();
        return switch (scene.when()) {
            case BEFORE_KILL -> call.ended().isBefore(times.killed());
            case LAST_OF_VICTIM -> isVictims && call.ended().isBefore(times.killed());
            case AFTER_KILL -> !isVictims && call.ended().isAfter(times.killed());
            case VICTIM_AGAIN -> isVictims && call.ended().isAfter(times.restarted());
            case OTHERS_AGAIN -> !isVictims && call.ended().isAfter(times.restarted());
        };
    }

    List<String> lines() {
        var lines = new ArrayList<>(List.of(String.format(Locale.ROOT, "What your code did, from %,d recorded calls:",
            countByName.values().stream().mapToLong(count -> count).sum()), ""));
        lines.addAll(timeline());
        lines.add("");
        written.labs().forEach(lab -> lines.addAll(counts(lab)));
        return lines;
    }

    private record Entry(Instant time, String sentence, List<String> code) {}

    private List<String> timeline() {
        var entries = new ArrayList<Entry>();
        callByMeaning.forEach((meaning, call) -> entries.add(new Entry(call.ended(),
            "Broker %d %s (lab %s).".formatted(call.broker(), meaning, labOf(call)), call.inCode(WIDTH - INDENT.length()))));
        entries.add(new Entry(times.killed(), "=== Broker %d, the controller, is killed ===".formatted(times.victim()),
            List.of()));
        entries.add(new Entry(times.restarted(), "=== Broker %d starts again ===".formatted(times.victim()), List.of()));
        entries.removeIf(entry -> entry.time().equals(Instant.MAX));
        entries.sort(Comparator.comparing(Entry::time));
        var lines = new ArrayList<String>();
        for (var entry : entries) {
            var zero = times.killed().equals(Instant.MAX) ? entries.get(0).time() : times.killed();
            lines.add(String.format(Locale.ROOT, "%+7.2f s  %s", Duration.between(zero, entry.time()).toNanos() / 1e9,
                entry.sentence()));
            entry.code().forEach(line -> lines.add(INDENT + line));
        }
        return lines;
    }

    private String labOf(RecordedCall call) {
        return written.all().stream().filter(method -> method.name().equals(call.name())).findFirst().orElseThrow().lab()
            .substring(0, 2);
    }

    /** Returns the calls of each class of a lab, and names the methods that this run did not need. */
    private List<String> counts(String lab) {
        var byType = written.in(lab).stream().filter(method -> countByName.containsKey(method.name())).collect(Collectors
            .groupingBy(WrittenMethods.Method::type, LinkedHashMap::new, Collectors.summingLong(m -> countByName.get(m.name()))));
        var called = byType.entrySet().stream()
            .map(type -> String.format(Locale.ROOT, "%s%c%,d", type.getKey(), Paragraph.NO_BREAK, type.getValue()))
            .collect(Collectors.joining(", "));
        var idle = written.in(lab).stream().map(WrittenMethods.Method::name).filter(name -> !countByName.containsKey(name))
            .map(name -> name.replace(".<init>", "'s constructor")).collect(Collectors.joining(", "));
        var text = called.isEmpty() ? "no call in a broker" : idle.isEmpty() ? called : called + "; not called: " + idle;
        var head = "  %-17s ".formatted(lab);
        return (head + Paragraph.indented(" ".repeat(head.length()), text).stripLeading()).lines().toList();
    }
}

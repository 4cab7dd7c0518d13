package brokerfromscratch.testkit.trial;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** What has become of each reading of a trial. Readings have the form {@code c1=-18}. Thread-safe. */
final class Ledger {
    private record Sent(int partition, long offset, String reading) {}

    private final Story story;
    private final Set<Sent> sent = new LinkedHashSet<>();
    private final Map<Integer, Long> committed = new HashMap<>();
    private final List<String> processed = new ArrayList<>();
    private final List<String> deadLetters = new ArrayList<>();
    private final Set<String> refused = new HashSet<>();
    private final Set<String> committedTooEarly = new LinkedHashSet<>();

    Ledger(Story story) {
        this.story = story;
    }

    /** True for a reading that can't be read, or for which the work always fails. */
    static boolean isBad(String reading) {
        return reading.startsWith("broken=") || !reading.matches(".*=-?\\d+");
    }

    synchronized void sent(int partition, long offset, String reading) {
        sent.add(new Sent(partition, offset, reading));
        story.note();
    }

    synchronized int size() {
        return sent.size();
    }

    synchronized void processed(String reading) {
        processed.add(reading);
        story.tell("monitor", "processes " + reading);
    }

    synchronized void deadLetter(String reading, boolean isStored) {
        if (isStored) {
            deadLetters.add(reading);
            story.tell("monitor", "stores the dead letter " + reading);
        } else {
            refused.add(reading);
            story.note();
        }
    }

    synchronized void committed(int partition, long offset) {
        if (committed(partition) != offset) {
            committed.put(partition, offset);
            committedTooEarly.addAll(lost());
            story.tell("monitor", "commits offset " + offset + " of partition " + partition);
        }
    }

    synchronized long committed(int partition) {
        return committed.getOrDefault(partition, 0L);
    }

    /** Call this when the topics are deleted. */
    synchronized void clear() {
        List.of(sent, processed, deadLetters, refused, committedTooEarly, committed.keySet()).forEach(each -> each.clear());
    }

    /** Returns the readings that are committed, but neither processed nor among the dead letters. */
    synchronized List<String> lost() {
        var lost = new ArrayList<>(readings(this::isCommitted));
        processed.forEach(lost::remove);
        deadLetters.forEach(lost::remove);
        return lost;
    }

    /** Returns the readings that a crash would have lost at some time, even if their dead letter was stored later. */
    synchronized List<String> committedTooEarly() {
        return List.copyOf(committedTooEarly);
    }

    synchronized List<String> uncommitted() {
        return readings(each -> !isCommitted(each));
    }

    /** Returns the good readings that have become dead letters in place of being processed. */
    synchronized List<String> givenUp() {
        return deadLetters.stream().filter(reading -> !isBad(reading) && !processed.contains(reading)).distinct().toList();
    }

    synchronized boolean hasRefusedDeadLetter() {
        return !refused.isEmpty();
    }

    /** True if all readings are committed, and no dead letter can still be on its way. */
    synchronized boolean isClosed() {
        return uncommitted().isEmpty() && lost().stream().allMatch(reading -> !isBad(reading) || refused.contains(reading));
    }

    private boolean isCommitted(Sent each) {
        return each.offset() < committed(each.partition());
    }

    private List<String> readings(Predicate<Sent> which) {
        return sent.stream().filter(which).map(Sent::reading).toList();
    }
}

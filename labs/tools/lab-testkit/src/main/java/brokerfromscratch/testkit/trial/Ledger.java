package brokerfromscratch.testkit.trial;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * What has become of each reading of a trial. Readings have the form {@code c1=-18}. A monitor may forward one, for example to a
 * retry topic. The original is then dealt with, and the copy is a reading like any other. Thread-safe.
 */
final class Ledger {
    private record Sent(TopicPartition partition, long offset, String reading) {}

    private final Story story;
    private final Set<Sent> sent = new LinkedHashSet<>();
    private final Map<TopicPartition, Long> committed = new HashMap<>();
    private final List<String> processed = new ArrayList<>();
    private final List<String> deadLetters = new ArrayList<>();
    private final List<String> forwarded = new ArrayList<>();
    private final Set<String> refused = new HashSet<>();
    private final Set<String> committedTooEarly = new LinkedHashSet<>();

    Ledger(Story story) {
        this.story = story;
    }

    /** True for a reading that can't be read, or for which the work always fails. */
    static boolean isBad(String reading) {
        return reading.startsWith("broken=") || !reading.matches(".*=-?\\d+");
    }

    synchronized void sent(TopicPartition partition, long offset, String reading) {
        sent.add(new Sent(partition, offset, reading));
        story.note();
    }

    synchronized void forwarded(TopicPartition partition, long offset, String reading) {
        sent.add(new Sent(partition, offset, reading));
        forwarded.add(reading);
        story.tell("monitor", "forwards " + reading + " to " + partition.topic());
    }

    synchronized int size() {
        return sent.size();
    }

    synchronized boolean hasBadReading() {
        return sent.stream().map(Sent::reading).anyMatch(Ledger::isBad);
    }

    /** Returns the offset after the last reading of each partition, by the partition's number. */
    synchronized Map<Integer, Long> endOffsets() {
        return sent.stream().collect(Collectors.toMap(each -> each.partition().partition(), each -> each.offset() + 1, Math::max,
            TreeMap::new));
    }

    synchronized void processed(String reading) {
        processed.add(reading);
        story.tell("monitor", "processes " + reading);
    }

    synchronized void deadLetter(String reading) {
        deadLetters.add(reading);
        story.tell("monitor", "stores the dead letter " + reading);
    }

    /** Notes that the broker has refused a dead letter, or a forwarded reading. */
    synchronized void refused(String reading) {
        refused.add(reading);
        story.note();
    }

    synchronized void committed(TopicPartition partition, long offset) {
        if (committed(partition) != offset) {
            committed.put(partition, offset);
            committedTooEarly.addAll(lost());
            story.tell("monitor", "commits offset " + offset + " of "
                + (isOfReadings(partition) ? "partition " + partition.partition() : partition));
        }
    }

    /** @param partition of the readings */
    synchronized long committed(int partition) {
        return committed(new TopicPartition(ClientSettings.READINGS, partition));
    }

    private long committed(TopicPartition partition) {
        return committed.getOrDefault(partition, 0L);
    }

    /** Call this when the topics are deleted. */
    synchronized void clear() {
        List.of(sent, processed, deadLetters, forwarded, refused, committedTooEarly, committed.keySet())
            .forEach(Collection::clear);
    }

    /** Returns the readings that are committed, but neither processed nor forwarded, nor among the dead letters. */
    synchronized List<String> lost() {
        var lost = new ArrayList<>(sent.stream().filter(this::isCommitted).map(Sent::reading).toList());
        processed.forEach(lost::remove);
        deadLetters.forEach(lost::remove);
        forwarded.forEach(lost::remove);
        return lost;
    }

    /** Returns the readings that a crash would have lost at some time, even if their dead letter was stored later. */
    synchronized List<String> committedTooEarly() {
        return List.copyOf(committedTooEarly);
    }

    synchronized List<String> uncommitted() {
        return sent.stream().filter(each -> !isCommitted(each))
            .map(each -> each.reading() + (isOfReadings(each.partition()) ? "" : " in the topic " + each.partition().topic()))
            .toList();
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

    private static boolean isOfReadings(TopicPartition partition) {
        return partition.topic().equals(ClientSettings.READINGS);
    }

    private boolean isCommitted(Sent each) {
        return each.offset() < committed(each.partition());
    }
}

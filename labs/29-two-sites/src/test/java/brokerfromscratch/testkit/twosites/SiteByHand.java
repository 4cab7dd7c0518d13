package brokerfromscratch.testkit.twosites;

import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.TopicPartition;
import workbook.twosites.OffsetSync;
import workbook.twosites.Reading;
import workbook.twosites.Uplink;

/** One site of {@link SitesByHand}: its readings, its copy of the other site's, and the offsets of the monitor there. */
public final class SiteByHand implements Uplink {
    private static final int PARTITIONS = 2;

    private final SitesByHand sites;
    private final String name;
    private final Map<TopicPartition, Log> logs = new TreeMap<>(Comparator.comparing(TopicPartition::toString));
    private final Map<TopicPartition, Long> offsets = new HashMap<>();
    private final OffsetSync[] lastCopied = new OffsetSync[PARTITIONS];
    private boolean isDown;
    private boolean losesResponses;

    private static final class Log {
        private final NavigableMap<Long, Reading> records = new TreeMap<>();
        private long start;
        private long end;

        Log(long start) {
            this.start = start;
            this.end = start;
        }

        long append(Reading reading) {
            records.put(end, reading);
            return end++;
        }
    }

    SiteByHand(SitesByHand sites, String name, long... logStartOffsets) {
        this.sites = sites;
        this.name = name;
        for (int partition = 0; partition < PARTITIONS; partition++) {
            logs.put(new TopicPartition(Reading.TOPIC, partition), new Log(logStartOffsets[partition]));
            logs.put(new TopicPartition(Reading.copyFrom(name.equals("east") ? "west" : "east"), partition), new Log(0));
        }
    }

    /** Returns east or west. */
    public String name() {
        return name;
    }

    private Log log(String topic, int partition) {
        var log = logs.get(new TopicPartition(topic, partition));
        if (log == null) {
            throw new IllegalArgumentException("%s has no %s-%d, only %s".formatted(name, topic, partition, partitions()));
        }
        return log;
    }

    // ---- ships ----

    /** The site does not respond to ships any more. It keeps its records. */
    public void fail() {
        isDown = true;
    }

    /** The site stores what ships send, but none of its responses arrives. */
    public void loseResponses() {
        isDown = false;
        losesResponses = true;
    }

    /** The site works again. */
    public void recover() {
        isDown = false;
        losesResponses = false;
    }

    @Override
    public void send(List<Reading> readings) throws IOException {
        sites.sends.add(new SitesByHand.Send(name, SitesByHand.names(readings), !isDown && !losesResponses));
        if (!isDown) {
            readings.forEach(this::store);
        }
        respond();
    }

    @Override
    public Set<Reading> has(List<Reading> readings) throws IOException {
        respond();
        var found = new LinkedHashSet<>(readings);
        found.retainAll(readings());
        return found;
    }

    private void respond() throws IOException {
        if (isDown || losesResponses) {
            throw new IOException(name + " does not respond");
        }
    }

    /** Stores readings with names such as b7, without a gateway. */
    public void write(String... names) {
        Stream.of(names).map(SitesByHand::reading).forEach(this::store);
    }

    private void store(Reading reading) {
        log(Reading.TOPIC, Math.floorMod(reading.container().charAt(0) - 'a', PARTITIONS)).append(reading);
    }

    /** Uses up an offset of {@code readings}, as the marker at the end of a transaction does. */
    public void marker(int partition) {
        log(Reading.TOPIC, partition).end++;
    }

    /** Deletes the oldest record of a partition, as retention does. */
    public void deleteOldest(String topic, int partition) {
        var log = log(topic, partition);
        if (!log.records.isEmpty()) {
            log.start = log.records.pollFirstEntry().getKey() + 1;
        }
    }

    // ---- the mirror ----

    /** Copies up to {@code count} more records of a partition to the other site. */
    public void mirror(int partition, int count) {
        var last = lastCopied[partition];
        log(Reading.TOPIC, partition).records.tailMap(last == null ? -1 : last.upstreamOffset(), false).keySet().stream()
            .limit(count).forEach(offset -> copy(partition, offset));
    }

    /** Copies the last {@code count} records again, as a mirror does after a crash. */
    public void mirrorAgain(int partition, int count) {
        if (lastCopied[partition] != null) {
            log(Reading.TOPIC, partition).records.headMap(lastCopied[partition].upstreamOffset(), true).descendingKeySet()
                .stream().limit(count).sorted().forEach(offset -> copy(partition, offset));
        }
    }

    private void copy(int partition, long offset) {
        var reading = log(Reading.TOPIC, partition).records.get(offset);
        var downstreamOffset = sites.other(this).log(Reading.copyFrom(name), partition).append(reading);
        lastCopied[partition] = new OffsetSync(name, partition, offset, downstreamOffset);
    }

    /** Notes the two offsets of the record that was copied last. */
    public void sync(int partition) {
        if (lastCopied[partition] != null && !sites.syncs.contains(lastCopied[partition])) {
            sites.syncs.add(lastCopied[partition]);
        }
    }

    // ---- consumers ----

    /** Lets the monitor at this site read up to {@code count} more records of a partition. */
    public void read(String topic, int partition, int count) {
        var key = new TopicPartition(topic, partition);
        log(topic, partition).records.tailMap(offsets.getOrDefault(key, 0L)).keySet().stream().limit(count)
            .forEach(offset -> offsets.put(key, offset + 1));
    }

    /** Returns the offsets of the monitor at this site. */
    public Map<TopicPartition, Long> offsets() {
        return Map.copyOf(offsets);
    }

    /** Returns the partitions of both topics. */
    public List<TopicPartition> partitions() {
        return List.copyOf(logs.keySet());
    }

    /** Returns a consumer that has all partitions and no positions. Its {@code auto.offset.reset} is Kafka's default, latest. */
    public Consumer<String, Reading> consumer() {
        var consumer = new MockConsumer<String, Reading>("latest");
        consumer.assign(partitions());
        logs.forEach((partition, log) -> {
            consumer.updateBeginningOffsets(Map.of(partition, log.start));
            consumer.updateEndOffsets(Map.of(partition, log.end));
        });
        return consumer;
    }

    /** Returns the records of a partition, by their offsets. */
    public NavigableMap<Long, Reading> records(TopicPartition partition) {
        return new TreeMap<>(log(partition.topic(), partition.partition()).records);
    }

    /** Returns the readings in both topics. */
    public Set<Reading> readings() {
        return logs.values().stream().flatMap(log -> log.records.values().stream()).collect(Collectors.toSet());
    }

    /** Returns a line for a partition, with offset and name of each record. */
    public String show(TopicPartition partition) {
        return "%s  %-16s %s".formatted(name, partition, records(partition).entrySet().stream()
            .map(record -> record.getKey() + ":" + SitesByHand.name(record.getValue())).collect(Collectors.joining(" "))).strip();
    }

    @Override
    public String toString() {
        return partitions().stream().filter(partition -> !records(partition).isEmpty()).map(this::show)
            .reduce((lines, line) -> lines + "\n" + line).orElse(name + "  has no records");
    }
}

package minibroker.assignment;

import brokerfromscratch.testkit.Clients;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.errors.TimeoutException;

/**
 * Unmodified consumers that share six partitions. All of them run in this thread: while a monitor is busy, nobody calls its
 * {@code poll}.
 */
final class Monitors {
    private static final int PARTITIONS = 6;
    private static final int READINGS = 100;                                   // for each partition
    private static final int TIMEOUT_S = 30;

    private final Clients clients;
    private final String topic;
    private final Map<String, Object> settings;
    private final Producer<String, String> producer;
    private final Map<String, Consumer<String, String>> monitors = new TreeMap<>();
    private final String[] readers = new String[PARTITIONS];                  // null: nobody
    private final Map<Integer, Long> stoppedAt = new TreeMap<>();              // nanoseconds, by partition
    private final TreeSet<Integer> unread = new TreeSet<>();
    private int sent;
    private int readAgain;
    private long longestPause;

    /**
     * What happened when the third monitor joined.
     *
     * @param readMeanwhile how many of 600 readings were read while one monitor was busy
     * @param stopped       how many partitions had no reader for a time
     * @param longestMs     the longest of these times
     * @param readAgain     how many readings were read twice
     */
    record Outcome(int readMeanwhile, int stopped, long longestMs, int readAgain) {}

    /** @param settings for the consumers */
    Monitors(Clients clients, String topic, Map<String, Object> settings) throws Exception {
        this.clients = clients;
        this.topic = topic;
        this.settings = new HashMap<>(settings);
        this.settings.putAll(Map.of("group.id", topic + "-monitors", "auto.offset.reset", "earliest", "enable.auto.commit", false,
            "heartbeat.interval.ms", 100));
        clients.createTopic(topic, PARTITIONS);
        producer = clients.producer();
    }

    /** Lets m3 join m1 and m2 while m2 is busy, and prints who reads what. */
    Outcome letThirdJoin() {
        Table.printHead(PARTITIONS);
        start("m1");
        start("m2");
        until(() -> poll("m1", "m2") >= 0 && eachReads(3));
        print("m1 and m2 are running", null);
        stoppedAt.clear();
        longestPause = 0;

        start("m3");
        until(() -> poll("m1", "m3") >= 0 && hasJoinedAgain(monitors.get("m1")));
        print("m3 starts, and m2 is busy", "m2");
        int read = readMeanwhile();
        System.out.printf("    %d readings arrive. m1 and m3 have time, and read %d of them.%n", READINGS * PARTITIONS, read);

        until(() -> poll("m1", "m2", "m3") >= 0 && eachReads(2));
        print("m2 has finished its batch", null);
        until(() -> poll("m1", "m2", "m3") >= 0 && unread.isEmpty());
        return new Outcome(read, stoppedAt.size(), TimeUnit.NANOSECONDS.toMillis(longestPause), readAgain);
    }

    private void start(String name) {
        var all = new HashMap<>(settings);
        all.put("client.id", name);
        var monitor = clients.consumer(all);
        monitor.subscribe(List.of(topic), new Notes(name, monitor));
        monitors.put(name, monitor);
    }

    private boolean eachReads(int partitions) {
        return monitors.keySet().stream().allMatch(name -> Collections.frequency(Arrays.asList(readers), name) == partitions);
    }

    /** An eager consumer gives up everything before it joins again. A cooperative one cannot commit after it has joined. */
    private static boolean hasJoinedAgain(Consumer<String, String> monitor) {
        try {
            monitor.commitSync();
            return monitor.assignment().isEmpty();
        } catch (RebalanceInProgressException e) {
            return true;
        }
    }

    /** Sends readings to all partitions. Returns how many of them m1 and m3 read. */
    private int readMeanwhile() {
        for (int i = 0; i < READINGS * PARTITIONS; i++) {
            unread.add(sent);
            producer.send(new ProducerRecord<>(topic, i % PARTITIONS, null, String.valueOf(sent++)));
        }
        producer.flush();
        int possible = READINGS * Collections.frequency(Arrays.asList(readers), "m1");
        int[] read = {0, 0};                                                    // readings, polls
        until(() -> {
            read[0] += poll("m1", "m3");
            return ++read[1] >= 5 && read[0] >= possible;
        });
        return read[0];
    }

    /** Polls these monitors once. Returns how many readings they got. */
    private int poll(String... names) {
        int read = 0;
        for (var name : names) {
            for (var reading : monitors.get(name).poll(Duration.ofMillis(20))) {
                readAgain += unread.remove(Integer.valueOf(reading.value())) ? 0 : 1;
                read++;
            }
        }
        return read;
    }

    private static void until(BooleanSupplier done) {
        var deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_S);
        while (!done.getAsBoolean()) {
            if (System.nanoTime() > deadline) {
                throw new TimeoutException("the group did not settle within " + TIMEOUT_S + " s");
            }
        }
    }

    private void print(String what, String busy) {
        Table.printRow(what, Arrays.stream(readers)
            .map(name -> name == null ? Table.NOBODY : name.equals(busy) ? "(" + name + ")" : name).toList());
    }

    /** Notes what a monitor may read. Kafka's consumer calls it during {@code poll}. */
    private final class Notes implements ConsumerRebalanceListener {
        private final String name;
        private final Consumer<String, String> monitor;

        Notes(String name, Consumer<String, String> monitor) {
            this.name = name;
            this.monitor = monitor;
        }

        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
            monitor.commitSync();                                               // so that the next reader continues here
            for (var partition : partitions) {
                readers[partition.partition()] = null;
                stoppedAt.put(partition.partition(), System.nanoTime());
            }
        }

        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
            for (var partition : partitions) {
                var other = readers[partition.partition()];
                if (other != null) {
                    throw new IllegalStateException("%s and %s read %s at the same time".formatted(other, name, partition));
                }
                readers[partition.partition()] = name;
                var stopped = stoppedAt.get(partition.partition());
                longestPause = Math.max(longestPause, stopped == null ? 0 : System.nanoTime() - stopped);
            }
        }
    }
}

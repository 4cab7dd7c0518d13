package brokerfromscratch.monitoring;

import brokerfromscratch.brokers.metrics.Samples;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaFilter;

/**
 * Measures a cluster again and again, for graphs and alerts, and marks changes of its leaders and settings. A question without
 * an answer leaves a gap. One thread calls {@link #look}; any may call the other methods.
 */
public final class Recorder {
    /** The pause between two looks, and a good timeout for the {@code Admin}. */
    public static final int INTERVAL_MS = 2_000;
    private static final String RECORDS = "Records per second";
    private static final String LAG = "Lag of each group, in records";
    private static final String OUT_OF_SYNC = "Replicas out of sync";
    private static final String PRODUCE_TIME = "Produce time (p99), in ms";
    private static final String DISKS = "Logs on each disk, in kB";
    private static final int LOOKS_OF_A_RATE = 4;           // metrics can be a second old, which a short span would magnify
    private static final int LONGEST_VALUE = 80;
    private static final Pattern SECRET = Pattern.compile("password|jaas|keystore.key");
    private static final Pattern PARTITION = Pattern.compile("partition=\"(\\d+)\",topic=\"(.*)\"");

    /** @param byLine the ends of the logs for the line "in", and the committed offsets for each group */
    private record Offsets(long timeMs, Map<String, Map<TopicPartition, Long>> byLine) {}

    private final Admin admin;
    private final Map<Integer, URI> exporters;
    private final Duration metricsTimeout;
    private final Alerts rules;
    private final History history = new History(List.of(RECORDS, LAG, OUT_OF_SYNC, PRODUCE_TIME, DISKS));
    private final Lags lags = new Lags(history::mark);
    private final Set<String> groups = ConcurrentHashMap.newKeySet();
    private final Deque<Offsets> recentOffsets = new ArrayDeque<>();
    private final Map<TopicPartition, String> leaders = new HashMap<>();
    private final Map<String, Map<String, String>> settings = new HashMap<>();
    private volatile List<Alerts.Alert> alerts = List.of();

    /**
     * @param exporters      by the id of their broker
     * @param metricsTimeout after it, a broker counts as down
     */
    public Recorder(Admin admin, Map<Integer, URI> exporters, Duration metricsTimeout, Alerts rules) {
        this.metricsTimeout = metricsTimeout;
        this.admin = admin;
        this.exporters = exporters;
        this.rules = rules;
    }

    public Past past() {
        return history.with(alerts);
    }

    /** Marks something that the cluster does not tell, such as a restart. */
    public void mark(String text) {
        history.mark(text);
    }

    /** Asks all questions before it waits for the first answer, so that a silent broker costs only one timeout. */
    public void look() {
        var metrics = exporters.keySet().parallelStream().collect(Collectors.toMap(id -> "broker " + id, this::metricsOf));
        var nowMs = System.currentTimeMillis();
        var ends = logEnds(metrics.values());
        var descriptions = admin.describeTopics(ends.keySet().stream().map(TopicPartition::topic).distinct().toList());
        ends.keySet().removeIf(partition -> partition.topic().startsWith("__"));       // only their replicas count, as in alerts
        var names = ends.keySet().stream().map(TopicPartition::topic).collect(Collectors.toSet());
        admin.listGroups().valid().thenApply(listed -> groups.addAll(listed.stream()
            .filter(group -> List.of("consumer", "").contains(group.protocol())).map(group -> group.groupId()).toList()));
        var commits = groups.stream().collect(Collectors.toMap(Function.identity(),
            group -> admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata()));
        var disks = admin.describeLogDirs(exporters.keySet()).descriptions();
        markSettings(names);
        evaluateAlerts(metrics);
        var topics = descriptions.topicNameValues().values().stream().flatMap(topic -> answer(topic).stream()).toList();
        markLeaders(topics.stream().filter(topic -> names.contains(topic.name())).toList());
        var offsets = new HashMap<String, Map<TopicPartition, Long>>();
        commits.forEach((group, future) -> answer(future).ifPresent(committed -> offsets.put(group, committed.entrySet().stream()
            .filter(each -> each.getValue() != null)
            .collect(Collectors.toMap(Map.Entry::getKey, each -> each.getValue().offset())))));
        var lag = lags.measure(offsets, ends, partitions -> LogEnds.read(admin, withLeader(partitions, topics)));
        history.add(nowMs, Map.of(RECORDS, rates(nowMs, ends, offsets), LAG, lag, OUT_OF_SYNC, outOfSync(topics),
            PRODUCE_TIME, produceTimes(metrics), DISKS, kilobytes(disks)));
    }

    private Samples metricsOf(int broker) {
        try {
            return Samples.read(exporters.get(broker), metricsTimeout);
        } catch (IOException e) {
            return Samples.NONE;                            // the alert BrokerDown reports it
        }
    }

    static <T> Optional<T> answer(KafkaFuture<T> question) {
        try {
            return Optional.of(question.get());
        } catch (ExecutionException e) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    // ---- graphs ----

    /** Takes them from the metrics, because these are there even if clients cannot reach a leader. */
    private static Map<TopicPartition, Long> logEnds(Collection<Samples> brokers) {
        var ends = new HashMap<TopicPartition, Long>();
        for (var sample : brokers.stream().flatMap(samples -> samples.all().stream()).toList()) {
            var labels = PARTITION.matcher(sample.labels());
            if (sample.name().equals("kafka_log_log_logendoffset") && labels.matches()) {
                ends.merge(new TopicPartition(labels.group(2), Integer.parseInt(labels.group(1))), (long) sample.value(),
                    Math::max);
            }
        }
        return ends;
    }

    private Map<String, Long> rates(long nowMs, Map<TopicPartition, Long> ends, Map<String, Map<TopicPartition, Long>> commits) {
        var now = new HashMap<>(Map.of("in", ends));
        commits.forEach((group, offsets) -> now.put("out to " + group, offsets));
        recentOffsets.addLast(new Offsets(nowMs, now));
        var old = recentOffsets.size() < LOOKS_OF_A_RATE ? recentOffsets.getFirst() : recentOffsets.removeFirst();
        var rates = new HashMap<String, Long>();
        now.forEach((line, offsets) -> distance(old.byLine().getOrDefault(line, Map.of()), offsets)
            .filter(records -> nowMs > old.timeMs())
            .ifPresent(records -> rates.put(line, Math.round(records * 1000.0 / (nowMs - old.timeMs())))));
        return rates;
    }

    /** Leaves out the partitions for which a request could only time out. */
    private static List<TopicPartition> withLeader(Collection<TopicPartition> partitions, List<TopicDescription> topics) {
        return topics.stream().flatMap(topic -> topic.partitions().stream().filter(Recorder::hasLeader)
            .map(info -> new TopicPartition(topic.name(), info.partition()))).filter(partitions::contains).toList();
    }

    /** Returns the number of records between two sets of offsets, or nothing if they share no partition. */
    private static Optional<Long> distance(Map<TopicPartition, Long> from, Map<TopicPartition, Long> to) {
        return from.keySet().stream().filter(to::containsKey).map(each -> Math.max(0, to.get(each) - from.get(each)))
            .reduce(Long::sum);
    }

    /** Counts the replicas of a partition without a leader, too, although the last one may stay in the in-sync list. */
    static Map<String, Long> outOfSync(List<TopicDescription> topics) {
        var counts = new HashMap<String, Long>();
        topics.stream().flatMap(topic -> topic.partitions().stream()).forEach(partition -> partition.replicas().forEach(replica ->
            counts.merge("broker " + replica.id(), hasLeader(partition) && partition.isr().contains(replica) ? 0L : 1L,
                Long::sum)));
        return counts;
    }

    private static boolean hasLeader(TopicPartitionInfo partition) {
        return partition.leader() != null && !partition.leader().isEmpty();
    }

    private static Map<String, Long> produceTimes(Map<String, Samples> metrics) {
        var times = new HashMap<String, Long>();
        metrics.forEach((broker, samples) -> samples.values("kafka_network_requestmetrics_totaltimems", "request=Produce",
            "quantile=0.99").forEach(ms -> times.put(broker, Math.round(ms))));
        return times;
    }

    private static Map<String, Long> kilobytes(Map<Integer, KafkaFuture<Map<String, LogDirDescription>>> disks) {
        var sizes = new HashMap<String, Long>();
        disks.forEach((broker, future) -> answer(future).ifPresent(directories -> directories.forEach((path, directory) -> {
            if (directory.error() == null) {
                sizes.merge("broker " + broker + " " + path.replaceFirst(".*[/\\\\]", ""),
                    directory.replicaInfos().values().stream().mapToLong(replica -> replica.size()).sum() / 1000, Long::sum);
            }
        })));
        return sizes;
    }

    // ---- marks ----

    private void evaluateAlerts(Map<String, Samples> metrics) {
        var before = firing();
        alerts = rules.evaluate(metrics, System.nanoTime() / 1_000_000);
        firing().stream().filter(name -> !before.contains(name)).forEach(name -> mark("The alert " + name + " fires."));
    }

    private List<String> firing() {
        return alerts.stream().filter(Alerts.Alert::isFiring).map(Alerts.Alert::name).toList();
    }

    private void markLeaders(List<TopicDescription> topics) {
        for (var topic : topics) {
            var gained = new TreeMap<String, Set<Integer>>();
            for (var info : topic.partitions()) {
                var leader = hasLeader(info) ? "Broker " + info.leader().id() : "No broker";
                var before = leaders.put(new TopicPartition(topic.name(), info.partition()), leader);
                if (before != null && !before.equals(leader)) {
                    gained.computeIfAbsent(leader, first -> new TreeSet<>()).add(info.partition());
                }
            }
            gained.forEach((leader, partitions) -> mark(leader + " now leads " + topic.name() + " " + partitions + "."));
        }
    }

    private void markSettings(Set<String> topics) {
        var quotas = admin.describeClientQuotas(ClientQuotaFilter.all()).entities();
        var resources = Stream.concat(topics.stream().map(topic -> new ConfigResource(ConfigResource.Type.TOPIC, topic)),
            exporters.keySet().stream().map(id -> new ConfigResource(ConfigResource.Type.BROKER, "" + id))).toList();
        admin.describeConfigs(resources).values().forEach((resource, future) -> answer(future).ifPresent(config ->
            markChanges((resource.type() == ConfigResource.Type.TOPIC ? "Topic " : "Broker ") + resource.name(),
                config.entries().stream().filter(entry -> entry.source().name().startsWith("DYNAMIC") && entry.value() != null)
                    .collect(Collectors.toMap(ConfigEntry::name, ConfigEntry::value)))));
        answer(quotas).ifPresent(entities -> {
            var all = new HashMap<String, String>();
            entities.forEach((entity, rates) -> rates.forEach((name, rate) ->
                all.put(entity.entries() + " " + name, "" + rate.longValue())));
            markChanges("Quotas", all);
        });
    }

    private void markChanges(String owner, Map<String, String> now) {
        var before = settings.put(owner, now);
        if (before != null && !before.equals(now)) {
            mark(owner + ": " + difference(before, now) + ".");
        }
    }

    /** Returns the settings that differ, in words, and without passwords. */
    public static String difference(Map<String, String> before, Map<String, String> now) {
        return Stream.concat(before.keySet().stream(), now.keySet().stream()).distinct().sorted()
            .filter(name -> !Objects.equals(before.get(name), now.get(name)))
            .map(name -> change(name, before, now)).collect(Collectors.joining(", "));
    }

    private static String change(String name, Map<String, String> before, Map<String, String> now) {
        if (!now.containsKey(name)) {
            return name + " is removed";
        } else if (SECRET.matcher(name).find() || now.get(name).length() > LONGEST_VALUE) {
            return name + " is changed";
        }
        return name + "=" + now.get(name) + (before.containsKey(name) ? " (was " + before.get(name) + ")" : "");
    }
}

package brokerfromscratch.testkit.shell;

import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import minibroker.controller.IdOwnership;
import minibroker.directories.DirectorySurvey;
import minibroker.quorum.QuorumSettings;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.StreamsConfig;

/** Reads settings that are typed as {@code "name=value"}, and adds those of the shell. help("defaults") lists them. */
final class Settings {
    static final String TRANSACTION_CHECK = "transaction.abort.timed.out.transaction.cleanup.interval.ms";
    /** Keeps its default, because otherwise leaders would move by themselves in the middle of an experiment. */
    private static final String LEADER_CHECK = "leader.imbalance.check.interval.seconds";
    private static final Set<String> RETENTION_TIMES = Set.of("log.retention.ms", "log.retention.minutes", "log.retention.hours");
    private static final Map<String, String> FAST_CLEANUP = Map.of("log.retention.check.interval.ms", "500",
        "log.cleaner.backoff.ms", "500", "offsets.retention.check.interval.ms", "500", TRANSACTION_CHECK, "500");
    private static final Map<String, String> FAST_GROUPS =
        Map.of("group.consumer.heartbeat.interval.ms", "1000", "group.consumer.session.timeout.ms", "10000");
    private static final Set<String> OF_SMALL_BROKER =
        Set.of("node.id", "listeners", "advertised.listeners", "log.dirs", "controller.quorum.voters");
    private static final Map<String, LaterFeature> NEEDED_BY_CLIENT = Map.of("group.id", LaterFeature.GROUPS,
        "fetch.max.wait.ms", LaterFeature.WAITING_FETCH, "fetch.min.bytes", LaterFeature.WAITING_FETCH);
    /** A name with dots, as those of topics and consumers, or a field of a record. */
    private static final Pattern SETTING_LIKE = Pattern.compile("[a-z]+(\\.[a-z]+)+|partition|timestamp|key|headers?");
    private static final Pattern CLIENT_PREFIX = Pattern.compile("^(((main|restore|global)\\.)?consumer|producer|admin)\\.");

    private Settings() {}

    static Map<String, String> parse(String... typed) {
        var settings = new LinkedHashMap<String, String>();
        for (var each : typed) {
            var parts = each.split("=", 2);
            if (parts.length < 2 || parts[0].isBlank()) {
                throw new IllegalArgumentException("write a setting as \"name=value\", not \"" + each + "\"");
            }
            settings.put(parts[0].strip(), parts[1].strip());
        }
        return settings;
    }

    /** With checks that frequent, the default retention would delete a record with a made-up timestamp immediately. */
    static Map<String, String> ofBrokers(Map<String, String> typed) {
        var all = new HashMap<>(FAST_CLEANUP);
        if (Collections.disjoint(typed.keySet(), RETENTION_TIMES)) {
            all.put("log.retention.ms", "-1");
        }
        if (Collections.disjoint(typed.keySet(), FAST_GROUPS.keySet())) {           // the two must fit each other
            all.putAll(FAST_GROUPS);
        }
        all.putAll(typed);
        return all;
    }

    /** The broker reads these before all others, and doesn't report them. */
    static boolean isAboutCoordination(String name) {
        return name.startsWith("zookeeper.") || List.of("coordination", IdOwnership.REPLACEMENT, DirectorySurvey.LOST.name(),
            QuorumSettings.FIRST_ELECTION_UNANIMOUS.name()).contains(name);
    }

    /** Fails if settings ask for ZooKeeper, unless they are complete and leave the brokers without a quorum of their own. */
    static void rejectMissingZooKeeper(int brokers, Map<String, String> typed) {
        var isChosen = "zookeeper".equals(typed.get("coordination"));
        var isMeant = isChosen || typed.keySet().stream().anyMatch(name -> name.startsWith("zookeeper."));
        var isComplete = isChosen && typed.containsKey("zookeeper.connect")
            && (brokers == 1 || typed.containsKey(QuorumSettings.VOTERS.name()));
        if (isMeant && !isComplete && !OwnBroker.isInUse()) {
            throw new Refusal("the shell starts no ZooKeeper; its brokers elect their controller with Raft.",
                "For brokers with ZooKeeper, use a terminal: ./lab run --brokers 3 --coordination zookeeper");
        }
    }

    /** Prints a remark for broker settings that take effect late, or not at all. */
    static void explainEffect(Map<String, String> typed) {
        if (!OwnBroker.isInUse()) {
            explainSlowChecks(typed);
            return;
        }
        typed.keySet().stream().filter(name -> !OF_SMALL_BROKER.contains(name)).forEach(name ->
            Screen.say("%s is in the program's file, but the small broker ignores it unless you add code for it", name));
    }

    /** These settings take effect only at a check which the shell does not shorten. */
    private static void explainSlowChecks(Map<String, String> typed) {
        if (typed.containsKey("producer.id.expiration.ms")) {
            Screen.say("a partition looks for expired producer ids only every 10 minutes");
        }
        if (Boolean.parseBoolean(typed.get("auto.leader.rebalance.enable")) && !typed.containsKey(LEADER_CHECK)) {
            Screen.say("preferred leaders return only every 5 minutes; %s changes that", LEADER_CHECK);
        }
    }

    static Map<String, Object> ofProducer(String... typed) {
        return ofClient("producer", ProducerConfig.configNames(),
            Map.of("key.serializer", StringSerializer.class, "value.serializer", StringSerializer.class), typed);
    }

    static Map<String, Object> ofConsumer(String... typed) {
        return ofClient("consumer", ConsumerConfig.configNames(),
            Map.of("key.deserializer", StringDeserializer.class, "value.deserializer", StringDeserializer.class), typed);
    }

    /** Returns true if a text that was typed as data, such as a record's value, is written like a setting. */
    static boolean looksLikeOne(String text) {
        if (text == null || !text.contains("=")) {
            return false;
        }
        var name = text.substring(0, text.indexOf('=')).strip();
        return ProducerConfig.configNames().contains(name) || SETTING_LIKE.matcher(name).matches();
    }

    /** Kafka Streams passes settings on to its clients and topics, with a prefix such as {@code consumer.} or without. */
    static Map<String, String> ofStreams(String... typed) {
        var known = Stream.of(StreamsConfig.configDef().names(), ConsumerConfig.configNames(), ProducerConfig.configNames(),
            AdminClientConfig.configNames()).flatMap(Set::stream).toList();
        var settings = parse(typed);
        settings.keySet().stream().filter(name -> !name.startsWith("topic.") && !name.startsWith("client.tag."))
            .filter(name -> !known.contains(CLIENT_PREFIX.matcher(name).replaceFirst("")))
            .forEach(name -> Screen.say("Kafka Streams does not list a setting %s", name));
        return settings;
    }

    /** An unknown name is passed on, because it may be meant for a plug-in such as a serializer. */
    static Map<String, Object> ofClient(String kind, Set<String> known, Map<String, ?> base, String... typed) {
        var all = new HashMap<String, Object>(base);
        all.put("bootstrap.servers", ClusterView.bootstrapServers());
        parse(typed).forEach((name, value) -> {
            if (!known.contains(name)) {
                Screen.say("Kafka's %s has no setting %s, and ignores it", kind, name);
            }
            all.put(name, value);
        });
        parse(typed).keySet().stream().map(NEEDED_BY_CLIENT::get).filter(Objects::nonNull).distinct()
            .forEach(LaterFeature::remarkIfMissing);
        return all;
    }
}

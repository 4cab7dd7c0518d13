package brokerfromscratch.testkit.shell;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.RangeAssignor;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.internals.Topic;

/**
 * The commands of JShell that start Kafka's own clients. They have Kafka's defaults, and strings as keys and values. Each setting
 * is written as {@code "name=value"}. The clients end with the cluster.
 */
public final class ClientCommands {
    private static final String STRATEGY = "partition.assignment.strategy";

    private ClientCommands() {}

    /** Returns a new producer. */
    public static KafkaProducer<String, String> producer(String... settings) {
        return Command.call(() -> ShellCommands.background()
            .own(new KafkaProducer<String, String>(Settings.ofProducer(settings)), producer -> producer.close(Duration.ZERO)));
    }

    /** Returns a new producer after {@code initTransactions} and {@code beginTransaction}. */
    public static KafkaProducer<String, String> transaction(String transactionalId, String... settings) {
        return Command.call(Needs.TRANSACTION, () -> {
            if (Settings.looksLikeOne(transactionalId)) {
                Screen.say("\"%s\" is used as the transactional.id; settings come after the id", transactionalId);
            }
            var producer = producer(Stream.concat(Stream.of("transactional.id=" + transactionalId), Stream.of(settings))
                .toArray(String[]::new));
            Wait.running("the transaction coordinator", producer::initTransactions);
            producer.beginTransaction();
            explainTimeout(Settings.parse(settings).get("transaction.timeout.ms"));
            return producer;
        });
    }

    /** With a short timeout, you probably want to see it expire, and need to know that the broker is not punctual. */
    private static void explainTimeout(String typedMs) {
        if (typedMs == null) {
            Screen.sayOnce("the broker aborts a transaction a minute after its first record (transaction.timeout.ms)");
        } else if (Long.parseLong(typedMs) <= Duration.ofMinutes(1).toMillis()) {
            Screen.sayOnce("""
                the timeout starts with the first record, and a late commit succeeds until the broker looks for timeouts:
                every %s ms here, every 10 s by default (%s)"""
                .formatted(ClusterView.brokerSetting(Settings.TRANSACTION_CHECK), Settings.TRANSACTION_CHECK));
        }
    }

    /** Returns a new consumer, which you poll yourself. */
    public static KafkaConsumer<String, String> consumer(String... settings) {
        return Command.call(() -> ShellCommands.background().own(new KafkaConsumer<String, String>(Settings.ofConsumer(settings)),
            consumer -> consumer.close(CloseOptions.timeout(Duration.ZERO))));
    }

    /** Returns a new consumer for a share group, which you poll yourself. */
    public static KafkaShareConsumer<String, String> shareConsumer(String... settings) {
        return Command.call(Needs.SHARE_CONSUMER, () -> ShellCommands.background()
            .own(new KafkaShareConsumer<String, String>(Settings.ofConsumer(settings)), worker -> worker.close(Duration.ZERO)));
    }

    /** Returns a new Admin client. */
    public static Admin admin(String... settings) {
        return Command.call(() -> {
            var all = Settings.ofClient("Admin", AdminClientConfig.configNames(), Map.of(), settings);
            return ShellCommands.background().own(Admin.create(all), admin -> admin.close(Duration.ZERO));
        });
    }

    /**
     * Starts a consumer that keeps polling, waits for its group, and prints what the members have done.
     *
     * @param name   its client id; an earlier member with this name leaves first
     * @param topics separated by commas
     */
    public static GroupConsumer member(String name, String group, String topics, String... settings) {
        return Command.call(Needs.MEMBER, () -> startMember(name, group, topics, settings));
    }

    private static GroupConsumer startMember(String name, String group, String topics, String... settings) {
        var background = ShellCommands.background();
        var subscription = List.of(topics.strip().split("\\s*,\\s*"));
        subscription.forEach(Topic::validate);
        var all = Settings.ofConsumer(settings);
        if ("consumer".equalsIgnoreCase((String) all.get("group.protocol"))) {
            Needs.MEMBER_WITH_NEW_PROTOCOL.check();
        }
        if (all.containsKey("group.instance.id")) {
            Needs.MEMBER_WITH_INSTANCE_ID.check();
        }
        all.putIfAbsent("client.id", name);
        all.putIfAbsent("group.id", group);
        all.computeIfPresent(STRATEGY, (same, classes) ->                   // Kafka's assignors need no package here
            classes.toString().replaceAll("(?<![\\w.$])\\w+Assignor\\b", RangeAssignor.class.getPackageName() + ".$0"));
        background.members.stream().filter(earlier -> earlier.name().equals(name)).findFirst().ifPresent(GroupConsumer::leave);
        subscription.stream().filter(topic -> ClusterView.partitions(topic).isEmpty()).forEach(topic ->
            Screen.say("%s%s", ClusterView.noSuchTopic(topic),
                OwnBroker.isInUse() ? "" : "; by default, a consumer that asks for it creates it"));
        var member = new GroupConsumer(name, subscription, all, background);
        background.members.add(member);
        background.report();
        explainIfIdle(member);
        return member;
    }

    private static void explainIfIdle(GroupConsumer member) {
        if (!ClusterView.hasMajority()) {
            Screen.say("%s may be unable to join: %s", member.name(), Screen.list(ClusterView.faults()));
        } else if (member.isPolling() && !member.hasRead()
                && member.partitions().stream().anyMatch(partition -> member.position(partition) > 0)) {
            Screen.say("%s reads nothing yet: it starts at the group's committed offset, or else by auto.offset.reset=%s",
                member.name(), member.setting("auto.offset.reset"));
        }
    }

    /** Waits until the members and topologies have done what they can, and prints what is new. */
    public static void watch() {
        Command.run(ClientCommands::printNews);
    }

    private static void printNews() {
        var background = ShellCommands.background();
        if (!background.report()) {
            var state = Stream.concat(background.members.stream().map(String::valueOf), ClusterView.faults().stream()).toList();
            Screen.say("nothing new: %s", state.isEmpty() ? "no consumer of member(...) runs" : String.join("; ", state));
        }
    }

    /** Lets some seconds pass first, for example until a timeout. */
    public static void watch(int seconds) {
        Command.run(() -> Wait.quietly(Duration.ofSeconds(seconds), () -> Optional.of(seconds + " s to pass")));
        watch();
    }

    /** Prints the warnings that clients and brokers have logged since the last call. */
    public static void warnings() {
        var lines = Warnings.take();
        lines.forEach(line -> Screen.say("%s", line));
        if (lines.isEmpty()) {
            Screen.say(OwnBroker.isInUse() ? "no client has logged a new warning; output() shows what the broker prints"
                : "no client or broker has logged a new warning");
        }
    }
}

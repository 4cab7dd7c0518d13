package brokerfromscratch.playground.groups;

import brokerfromscratch.playground.game.Challenge.Setting;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The settings of a game, by their keys in an address. */
record GroupSetup(Map<String, String> values) {
    static final int MOST_PARTITIONS = 4;
    static final int MOST_CONSUMERS = 4;
    static final int MOST_PER_KEY = 9;
    static final int SESSION_SECONDS = 6;
    static final int METADATA_SECONDS = 5;
    static final int AUTO_COMMIT_SECONDS = 5;
    static final int SLOW_SECONDS = 5;

    private static final List<Setting> SETTINGS = List.of(
        new Setting("commit", "commit", "After or before a batch is processed; auto is enable.auto.commit, every 5 seconds",
            List.of("after", "before", "auto", "never"), "after"),
        new Setting("reset", "auto.offset.reset", "Where to start without a committed offset; Kafka's default is latest",
            List.of("earliest", "latest"), "earliest"),
        new Setting("protocol", "protocol", "How the group rebalances; consumer is group.protocol=consumer",
            List.of("eager", "cooperative", "consumer"), "eager"),
        new Setting("static", "group.instance.id", "A consumer keeps its place in the group while it restarts",
            List.of("off", "on"), "off"),
        new Setting("records", "max.poll.records", "The largest batch", List.of("1", "500"), "500"),
        new Setting("interval", "max.poll.interval.ms", "A consumer leaves the group if a batch takes longer",
            List.of("8000", "300000"), "300000"),
        new Setting("partitions", "partitions", "How many the topic has at the start", List.of("1", "2", "3", "4"), "3"),
        new Setting("partitioner", "partitioner.class", "Kafka's, or a custom one that ignores added partitions",
            List.of("default", "fixed"), "default"));

    static final GroupSetup USUAL = new GroupSetup(SETTINGS.stream().collect(Collectors.toMap(Setting::key, Setting::usual)));

    /** When the program commits: after or before it processes a batch, every few seconds, or never. */
    enum Commit { AFTER, BEFORE, AUTO, NEVER }

    GroupSetup with(String key, String value) {
        var changed = new TreeMap<>(values);
        changed.put(key, value);
        return new GroupSetup(changed);
    }

    /** Returns all settings, with these values as the usual ones. */
    List<Setting> settings() {
        return SETTINGS.stream()
            .map(each -> new Setting(each.key(), each.name(), each.meaning(), each.choices(), values.get(each.key()))).toList();
    }

    Commit commit() {
        return Commit.valueOf(values.get("commit").toUpperCase(Locale.ROOT));
    }

    boolean commits(Commit when) {
        return commit() == when;
    }

    boolean resetsToLatest() {
        return values.get("reset").equals("latest");
    }

    boolean isEager() {
        return values.get("protocol").equals("eager");
    }

    boolean isClassic() {
        return !values.get("protocol").equals("consumer");
    }

    boolean isStatic() {
        return values.get("static").equals("on");
    }

    boolean hasFixedPartitioner() {
        return values.get("partitioner").equals("fixed");
    }

    /** Returns the name of the setting that is {@link #SESSION_SECONDS} here. In the newer protocol, it is the broker's. */
    String sessionSetting() {
        return isClassic() ? "session.timeout.ms" : "group.consumer.session.timeout.ms";
    }

    int maxPollRecords() {
        return Integer.parseInt(values.get("records"));
    }

    int pollIntervalSeconds() {
        return Integer.parseInt(values.get("interval")) / 1_000;
    }

    int partitions() {
        return Integer.parseInt(values.get("partitions"));
    }

    /** Returns the three settings that always matter, and the others if they differ from {@link #USUAL}. */
    String inWords() {
        var always = List.of("commit", "protocol", "reset");
        var unusual = SETTINGS.stream().filter(each -> !each.usual().equals(values.get(each.key()))).map(Setting::key);
        return Stream.concat(always.stream(), unusual).distinct().map(this::inWords).collect(Collectors.joining(" · "));
    }

    private String inWords(String key) {
        var setting = SETTINGS.stream().filter(each -> each.key().equals(key)).findFirst().orElseThrow();
        return switch (key) {
            case "commit" -> commitInWords();
            case "protocol" -> isClassic() ? values.get(key) : "group.protocol=consumer";
            case "static" -> "static members";
            default -> setting.name() + "=" + values.get(key);
        };
    }

    private String commitInWords() {
        return switch (commit()) {
            case AFTER -> "commit after work";
            case BEFORE -> "commit before work";
            case AUTO -> "auto commit";
            case NEVER -> "no commits";
        };
    }
}

package brokerfromscratch.playground.replication;

import brokerfromscratch.playground.game.Board;
import brokerfromscratch.playground.game.Challenge;
import brokerfromscratch.playground.game.Goal;
import brokerfromscratch.playground.replication.ClusterScene.Detail;
import brokerfromscratch.playground.replication.ClusterScene.Node;
import brokerfromscratch.playground.replication.ClusterSetup.Option;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A challenge for the three brokers: {@code condition} checks its goal, and {@code rules} limit the moves. */
record ClusterChallenge(String name, String title, String goal, String opening, String chapter, ClusterSetup setup,
        ClusterRules rules, Goal<GameHistory> condition, List<String> hints, String solution, Optional<Change> change)
        implements Challenge {
    /** Returns how much the picture shows. A guide adds the roles with the first record, and the controller with the kill. */
    Detail detail(ClusterScene scene) {
        if (rules.guide().isEmpty()) {
            return Detail.EVERYTHING;
        }
        if (scene.nodes().stream().anyMatch(Node::isDown)) {
            return Detail.CONTROLLER;
        }
        return scene.node(1).log().isEmpty() ? Detail.NAMES : Detail.ROLES;
    }

    @Override
    public List<Setting> settings() {
        return Stream.of(Option.values())
            .map(option -> new Setting(option.key, option.inKafka, option.meaning, option.choices, setup.get(option))).toList();
    }

    @Override
    public Map<String, String> with(Map<String, String> settings, String key, String value) {
        var option = Stream.of(Option.values()).filter(each -> each.key.equals(key)).findFirst().orElseThrow();
        return ClusterSetup.of(settings).with(option, value).byKey();
    }

    @Override
    public Optional<String> inWords(String move) {
        return Move.named(move).map(Move::inWords);
    }

    @Override
    public Board open(long seed, Map<String, String> settings, boolean isMine) {
        return new ClusterBoard(this, new Cluster(seed, ClusterSetup.of(settings)), isMine);
    }
}

package brokerfromscratch.playground.replication;

import static brokerfromscratch.playground.replication.NodeIds.BROKERS;
import static brokerfromscratch.playground.replication.NodeIds.NONE;

import brokerfromscratch.playground.replication.ClusterScene.Timer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Finds the timeout that will end next. The timers inside a broker have no names, so this counts from the moment at which two
 * machines could no longer talk. That is exact to about a second, and it is only shown: the brokers do not depend on it.
 */
final class Timers {
    /** A broker looks at its timeouts only from time to time. A timeout that is older than this had no effect. */
    private static final int LATEST_MS = 2_500;

    private final Cluster cluster;
    private Map<String, Long> sinceMs = new TreeMap<>();   // by purpose
    private int controller;                                // the last one that there was

    Timers(Cluster cluster) {
        this.cluster = cluster;
    }

    /** Must be called for each step of a game. */
    Optional<Timer> next(ClusterScene scene) {
        var nowMs = cluster.simulation.nowMs();
        var earlier = sinceMs;
        var timers = new ArrayList<Timer>();
        sinceMs = new TreeMap<>();
        running(scene).forEach((purpose, totalMs) -> {
            sinceMs.put(purpose, earlier.getOrDefault(purpose, nowMs));
            var leftMs = (int) (sinceMs.get(purpose) + totalMs - nowMs);
            if (leftMs > -LATEST_MS) {
                timers.add(new Timer(purpose, Math.max(0, leftMs), totalMs));
            }
        });
        var attempt = scene.writes().attempt();
        var leftMs = (int) cluster.producer().timeLeftMs();
        if (attempt.number() > 0 && attempt.failure().isEmpty() && leftMs < Route.REQUEST_TIMEOUT_MS - 100) {
            timers.add(new Timer("The producer stops waiting", leftMs, Route.REQUEST_TIMEOUT_MS));
        }
        return timers.stream().min(Comparator.comparingInt(Timer::leftMs));
    }

    /** Returns the length of each timeout that is running, by its purpose. */
    private Map<String, Integer> running(ClusterScene scene) {
        controller = scene.controller() == NONE ? controller : scene.controller();
        var leader = scene.leadership().leader();
        var hasMajority = BROKERS.stream().anyMatch(other -> other != controller && scene.canTalk(controller, other));
        var running = new TreeMap<String, Integer>();
        for (var node : scene.nodes()) {
            var id = node.id();
            if (id == controller) {
                if (!hasMajority && scene.controller() == id && !node.isSilent()) {
                    running.put("The controller resigns", cluster.machine(id).fetchTimeoutMs() * 3 / 2);
                }
            } else if (hasMajority && scene.controller() == controller && !node.isFenced() && !scene.canTalk(controller, id)
                    && !scene.refuses(id, controller)) {
                running.put("The controller gives up on broker " + id, Machine.SESSION_TIMEOUT_MS);
            } else if (!hasMajority && !node.isSilent() && !scene.refuses(controller, id)) {
                running.put("The others look for a new controller", cluster.machine(id).fetchTimeoutMs());
            }
        }
        for (int id : scene.leadership().isr()) {
            if (leader != NONE && !scene.node(leader).isSilent() && !scene.canTalk(leader, id)
                    && scene.node(id).log().size() < scene.node(leader).log().size()) {
                running.put("The leader asks to drop broker " + id, Machine.LONGEST_LAG_MS);
            }
        }
        return running;
    }
}

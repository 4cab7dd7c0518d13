package minibroker.controller;

import brokerfromscratch.testkit.controller.ClusterByHand;

/** {@code lab break 15}: the naive controller elects a replica that lacks an acknowledged reading. */
final class ItBreaks {
    private ItBreaks() {}

    public static void main(String[] arguments) {
        var brokers = new ClusterByHand(true);
        show(brokers, "2 is silent", () -> brokers.pause(2));
        show(brokers, "10 s pass", () -> brokers.seconds(10));
        show(brokers, "a is sent", () -> brokers.send("a"));
        show(brokers, "1 is silent", () -> brokers.pause(1));
        show(brokers, "2 continues", () -> brokers.resume(2));
        show(brokers, "10 s pass", () -> brokers.seconds(10));
        System.out.println("Acknowledged, but not in the leader's log: " + brokers.lost());
    }

    static void show(ClusterByHand brokers, String event, Runnable action) {
        action.run();
        System.out.printf("%-13s %s%n", event, brokers);
    }
}

package minibroker.controller;

import static minibroker.controller.ItBreaks.show;

import brokerfromscratch.testkit.controller.ClusterByHand;

/** {@code lab diagnose 15}: shows a partition while its brokers fail and return. Their decisions have a bug. */
final class Puzzle {
    private Puzzle() {}

    public static void main(String[] arguments) {
        System.out.println("One partition on three brokers, with their logs on the right. The session timeout is 9 seconds,");
        System.out.println("all connections stay open, and unclean elections are not allowed.");
        System.out.println();
        var brokers = new ClusterByHand(false);
        show(brokers, "2 is silent", () -> brokers.pause(2));
        show(brokers, "5 s pass", () -> brokers.seconds(5));
        show(brokers, "5 s pass", () -> brokers.seconds(5));
        show(brokers, "a is sent", () -> brokers.send("a"));
        show(brokers, "1 is silent", () -> brokers.pause(1));
        show(brokers, "2 continues", () -> brokers.resume(2));
        show(brokers, "10 s pass", () -> brokers.seconds(10));
        show(brokers, "3 is silent", () -> brokers.pause(3));
        show(brokers, "10 s pass", () -> brokers.seconds(10));
        show(brokers, "3 continues", () -> brokers.resume(3));
        show(brokers, "2 s pass", () -> brokers.seconds(2));
        show(brokers, "1 continues", () -> brokers.resume(1));
        show(brokers, "1 copies", () -> brokers.copy(1));
        show(brokers, "2 copies", () -> brokers.copy(2));
        show(brokers, "b is sent", () -> brokers.send("b"));
        show(brokers, "3 restarts", () -> brokers.reboot(3));
    }
}

package kubernetes;

import java.util.Map;

/**
 * {@code lab break 26}: the liveness probe asks the port for clients. One broker really runs here, and its ports are asked. The
 * hour after that is computed.
 */
final class ItBreaks {
    private static final int HOUR = 3_600;
    private static final int LONGEST_PAUSE = 300;

    private ItBreaks() {}

    public static void main(String[] arguments) {
        var manifest = Manifest.yours();
        System.out.println("The power was off, and is back.");
        System.out.println("mini-broker-1 and mini-broker-2 check their logs, which takes ten minutes.");
        System.out.println("mini-broker-0 has done that already. It waits for a second broker:");
        try (var pods = Pods.of(manifest, manifest, Map.of())) {
            pods.begin(0);
            pods.await(0, 9093);
            System.out.println("  port 9092, for clients         " + (pods.answers(0, 9092) ? "open" : "closed"));
            System.out.println("  port 9093, for other brokers   " + (pods.answers(0, 9093) ? "open" : "closed"));
            System.out.println();
            var liveness = manifest.container().get("livenessProbe");
            var probes = new Probes(manifest.container());
            System.out.println("The liveness probe asks port " + probes.port(liveness) + ".");
            if (probes.killsWithin(HOUR, port -> pods.answers(0, port)) > 0) {
                killAgainAndAgain(Probes.patienceSeconds(liveness));
            } else {
                System.out.println("  10:00  the logs are checked, and all three brokers are ready");
            }
        }
        System.exit(0);
    }

    /** The first restart is immediate. Then Kubernetes waits 10 seconds, 20, 40 and so on, at most five minutes. */
    private static void killAgainAndAgain(int patience) {
        var pause = 0;
        var kills = 0;
        for (int second = patience; second < HOUR; second += pause + patience) {
            pause = kills == 0 ? 0 : Math.min(LONGEST_PAUSE, kills == 1 ? 10 : 2 * pause);
            kills++;
            if (kills <= 4) {
                System.out.printf("  %5s  all three are killed; %s, they begin again%n", clock(second),
                    pause == 0 ? "immediately" : pause + " seconds later");
            }
        }
        System.out.printf("  %5s  all three were killed %d times, and none was ever ready%n", clock(HOUR), kills);
    }

    private static String clock(int second) {
        return "%d:%02d".formatted(second / 60, second % 60);
    }
}

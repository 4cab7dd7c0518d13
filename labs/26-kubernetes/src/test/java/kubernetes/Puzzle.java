package kubernetes;

/** {@code lab diagnose 26}: uses three brokers as a manifest describes them, and prints what can be seen. It has a bug then. */
final class Puzzle {
    private Puzzle() {}

    public static void main(String[] arguments) throws Exception {
        var manifest = Manifest.yours();
        var probes = new Probes(manifest.container());
        try (var pods = Pods.of(manifest, manifest, Pods.ONE_REPLICA)) {
            pods.begin(0);
            pods.await(0, 9093);
            System.out.println("mini-broker-0 runs alone for ten minutes:");
            System.out.println("  restarts  " + probes.killsWithin(600, port -> pods.answers(0, port)));
            System.out.println("  ready     " + (probes.isReady(port -> pods.answers(0, port)) ? "yes" : "no"));
            pods.startAll();
            System.out.println("The others have started. They tell clients to use these addresses:");
            for (int pod = 0; pod < Pods.COUNT; pod++) {
                System.out.println("  mini-broker-" + pod + "  " + Pods.addressOf(manifest, pod));
            }
            System.out.println("A client writes a record to each broker:");
            pods.writeToEach("readings").forEach(error -> System.out.println("  " + (error.isEmpty() ? "acknowledged" : error)));
            pods.replaceAll();
            try (var clients = pods.clients()) {
                System.out.println("All pods were deleted and created again. These topics are there:");
                System.out.println("  " + clients.admin().listTopics().names().get());
            }
            System.out.println("Two machines need maintenance. So many brokers are stopped at the same time:");
            System.out.println("  " + Probes.mostStopped(manifest));
        }
        System.exit(0);
    }
}

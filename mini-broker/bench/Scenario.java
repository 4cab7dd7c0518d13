/**
 * A use of the broker at a large size. Each contestant runs it once, on a new cluster, as the part {@code size-NAME}.
 *
 * @param settings more lines for the properties file of each node
 */
record Scenario(String name, int nodes, String settings, Script script) {
    interface Script {
        /** Prepares what it needs, and calls {@link ScenarioRun#measure} for each row of the table. */
        void play(ScenarioRun run) throws Exception;
    }

    Scenario(String name, Script script) {
        this(name, 1, "", script);
    }
}

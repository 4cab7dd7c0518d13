package brokerfromscratch.checks.clients;

import java.util.EnumMap;
import java.util.Map;

/**
 * The results of one client.
 *
 * @param version  name and version of the library, as the program prints them; empty if it did not run
 * @param outcomes one for each scenario
 */
record ClientReport(ClientProgram client, String version, Map<Scenario, Outcome> outcomes) {
    static ClientReport notRun(ClientProgram client, String why) {
        var outcomes = new EnumMap<Scenario, Outcome>(Scenario.class);
        for (var scenario : Scenario.values()) {
            outcomes.put(scenario, new Outcome(Outcome.Kind.NOT_RUN, why));
        }
        return new ClientReport(client, "", outcomes);
    }

    boolean ran() {
        return !version.isEmpty();
    }

    long count(Outcome.Kind kind) {
        return outcomes.values().stream().filter(outcome -> outcome.kind() == kind).count();
    }

    /** The heading of its column: {@code kafkajs 2.2.4}. */
    String heading() {
        return ran() ? version : client.name();
    }
}

package brokerfromscratch.lab.sites;

import brokerfromscratch.brokers.BrokerJar;
import brokerfromscratch.brokers.connect.ConnectJars;
import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.WrongUse;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Prints the table of mini-broker/SITES.md, which also describes the method. */
@Command(name = "measure", description = {
    "Measures the cost of a write and of losing a site in three setups: one cluster across three sites, active/passive and "
            + "active/active.",
    "It starts its own brokers and takes a few minutes. mini-broker/SITES.md explains the columns."})
final class MeasureCommand implements Callable<Integer> {
    private static final int LONGEST_ROUND_TRIP_MS = 300;          // around the earth
    private static final String ROW = "%-15s %10s %9s   %-17s %-17s %s";

    @Option(names = "--round-trips", paramLabel = "MS", split = ",", defaultValue = "1,20,80",
        description = "The round-trip times between the sites, in milliseconds (default: ${DEFAULT-VALUE}).")
    private List<Integer> roundTripsMs;

    @Option(names = "--trials", paramLabel = "N", defaultValue = "3",
        description = "How many times to kill a site for each row (default: ${DEFAULT-VALUE}).")
    private int trials;

    @Override
    public Integer call() throws IOException, InterruptedException, ExecutionException {
        if (trials < 1 || roundTripsMs.stream().anyMatch(ms -> ms < 0 || ms > LONGEST_ROUND_TRIP_MS)) {
            throw new WrongUse("--trials must be at least 1, and each round trip between 0 and " + LONGEST_ROUND_TRIP_MS);
        }
        var repository = Repository.ofThisCommand();
        repository.requireBrokerJar();
        ConnectJars.require();
        var terminal = Terminal.ofThisProcess();
        terminal.say("%d records a second. A gateway switches sites after %d ms. Each trial adds one figure.",
            Trial.RECORDS_PER_SECOND, Gateway.FAILOVER_AFTER_MS);
        terminal.say(ROW, "layout", "round trip", "a write", "records missing", "pause, seconds", "records read again");
        for (var roundTripMs : roundTripsMs) {
            for (var trial : List.of(new StretchedTrial(), new MirroredTrial())) {
                repeat(trial, roundTripMs, repository).stream()
                    .collect(Collectors.groupingBy(Cost::layout, LinkedHashMap::new, Collectors.toList()))
                    .values().forEach(costs -> terminal.say("%s", row(roundTripMs, costs)));
            }
        }
        return 0;
    }

    private List<Cost> repeat(Trial trial, int roundTripMs, Repository repository)
            throws IOException, InterruptedException, ExecutionException {
        var costs = new ArrayList<Cost>();
        for (int i = 0; i < trials; i++) {
            var folder = Folders.empty(repository.root().resolve("target/lab/site-measure"));
            costs.addAll(trial.run(folder, BrokerJar.of(repository.brokerJar()), Duration.ofMillis(roundTripMs)));
        }
        return costs;
    }

    private static String row(int roundTripMs, List<Cost> costs) {
        var writesMs = costs.stream().flatMap(cost -> cost.writesMs().stream()).sorted().toList();
        return ROW.formatted(costs.get(0).layout(), roundTripMs + " ms", "%.1f ms".formatted(writesMs.get(writesMs.size() / 2)),
            each(costs, Cost::missing), each(costs, cost -> "%.1f".formatted(cost.pauseSeconds())),
            costs.get(0).readAgain() == null ? "-" : each(costs, Cost::readAgain));
    }

    private static String each(List<Cost> costs, Function<Cost, Object> figure) {
        return costs.stream().map(figure).map(String::valueOf).collect(Collectors.joining(", "));
    }
}

package brokerfromscratch.lab.sites;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.OperatingSystem;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.RunningClusters;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.WrongUse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Sends one order to the sites of {@code lab run --sites 2}, and prints their state after it. */
@Command(name = "site", subcommands = MeasureCommand.class, description = {
    "Delays, cuts or heals the link between the sites started by lab run --sites 2, or kills or starts a site.",
    "Use it in a second terminal. A SUBCOMMAND is one of these:",
    "  status       shows the sites, the link, and the age of the last heartbeats to cross it (default)",
    "  delay MS     sets the link's round-trip time in milliseconds; 0 removes the delay",
    "  cut          blocks all traffic between the sites; clients can still reach both",
    "  heal         restores the link but keeps the delay",
    "  kill SITE    kills the brokers and the MirrorMaker of east or west, as SIGKILL does",
    "  start SITE   starts whatever is down in east or west, with its old data and ports"})
public final class SiteCommand implements Callable<Integer> {
    @Option(names = "--data", paramLabel = "DIR",
        description = "The folder you passed to lab run as --data (default: target/sites in the repository).")
    private Path data;

    @Parameters(arity = "0..2", paramLabel = "SUBCOMMAND", hideParamSyntax = true, description = "For example: kill east")
    private List<String> words = List.of("status");

    @Override
    public Integer call() throws IOException {
        var order = String.join(" ", words);
        if (!SiteOrders.KNOWN.matcher(order).matches()) {
            throw new WrongUse("'" + order + "' is not a known subcommand. Choose from: " + SiteOrders.EXAMPLES);
        }
        var repository = Repository.ofThisCommand();
        var folder = data != null ? data : SitesRun.usualFolder(repository);
        var answer = ControlPort.send(folder, order).orElseThrow(() -> new LabException(
            "no sites are running in " + repository.show(folder) + ". " + RunningClusters.of(repository).inWords()
                .map(running -> running + ". This command is for the sites of run --sites 2, and needs the same --data")
                .orElse("Start them in another terminal with %s run --sites 2, or name their folder with --data"
                    .formatted(OperatingSystem.labCommand()))));
        Terminal.ofThisProcess().say("%s", answer);
        return 0;
    }
}

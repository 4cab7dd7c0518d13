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
    "Delays, cuts and heals the link of lab run --sites 2, and kills or starts a site.",
    "Use it in a second terminal. A SUBCOMMAND is one of these:",
    "  status       shows the sites, the link, and the age of the last heartbeats that have crossed it (default)",
    "  delay MS     sets the round trip of the link in milliseconds; 0 ends the delay",
    "  cut          lets nothing pass between the sites; clients still reach both",
    "  heal         ends a cut; the delay stays",
    "  kill SITE    kills the brokers and the MirrorMaker of east or west, as SIGKILL does",
    "  start SITE   starts what is down in east or west, on its old data and ports"})
public final class SiteCommand implements Callable<Integer> {
    @Option(names = "--data", paramLabel = "DIR",
        description = "The --data of lab run (default: target/sites in the repository).")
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

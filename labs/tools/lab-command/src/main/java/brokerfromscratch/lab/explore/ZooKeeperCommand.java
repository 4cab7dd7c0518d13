package brokerfromscratch.lab.explore;

import brokerfromscratch.brokers.zookeeper.ZooKeeperEnsemble;
import brokerfromscratch.lab.ChildProcess;
import brokerfromscratch.lab.Repository;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs Apache ZooKeeper's own shell, which its distribution calls {@code zkCli.sh}. */
@Command(name = "zookeeper", description = {
    "Opens ZooKeeper's own shell for a cluster started with lab run --coordination zookeeper.",
    "With a COMMAND, it runs just that command. Example: ./lab zookeeper get /controller"})
public final class ZooKeeperCommand implements Callable<Integer> {
    @Option(names = "--server", paramLabel = "HOST:PORT", defaultValue = "127.0.0.1:" + ZooKeeperEnsemble.USUAL_PORT,
        description = "The ZooKeeper servers, as in zookeeper.connect (default: ${DEFAULT-VALUE}).")
    private String server;

    @Parameters(arity = "0..*", paramLabel = "COMMAND", description = "For example: ls /brokers/ids")
    private List<String> words = List.of();

    @Override
    public Integer call() throws IOException, InterruptedException {
        var jar = Repository.ofThisCommand().zooKeeperJar();
        var arguments = new ArrayList<>(List.of("-server", server, "-timeout", "10000", "-waitforconnection"));
        arguments.addAll(words);
        return ChildProcess.runInteractive(ChildProcess.java(jar.toString(),
            List.of("-Dorg.slf4j.simpleLogger.defaultLogLevel=off"), "brokerfromscratch.zookeeper.Shell", arguments));
    }
}

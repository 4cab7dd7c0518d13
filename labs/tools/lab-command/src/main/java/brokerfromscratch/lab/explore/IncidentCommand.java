package brokerfromscratch.lab.explore;

import brokerfromscratch.lab.ChildProcess;
import brokerfromscratch.lab.HelpPages;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.course.Progress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Starts the program in labs/tools/incidents. */
@Command(name = "incident", description = {
    "Starts a cluster that has a problem and checks whether you've repaired it.",
    "",
    "  ./lab incident                  lists the incidents and marks the ones you've repaired",
    "  ./lab incident NAME             starts one and runs until Ctrl-C; deletes the previous incident's files",
    "  ./lab incident random [LEVEL]   starts one without saying which; the same --seed gives the same one",
    "  ./lab incident night            begins or continues a night on call: three incidents, always with --mine",
    "",
    "In another terminal, while it runs:",
    "  ./lab incident status           repeats the report and lists the brokers and applications with their settings",
    "  ./lab incident metrics [WORD]   prints alerts, trends and the most important metrics, or all that contain these words",
    "  ./lab incident timeline [WORD]  merges all logs in time order, or prints the lines that contain these words",
    "  ./lab incident logs NAME        prints the end of a broker's or application's log",
    "  ./lab incident restart NAME     restarts it with its edited settings; stop and start work, too",
    "  ./lab incident hint [N]         prints the next of three hints",
    "  ./lab incident check            reports whether it is repaired (exit code 0) and at what cost",
    "  ./lab incident debrief          explains the incident, even if you give up",
    "  ./lab incident next             during a night, moves on from a repaired incident to the next one",
    "",
    "For instructors and authors:",
    "  ./lab incident debrief NAME     prints all of an incident's text without starting it",
    "  ./lab incident prove [NAME]     proves that each incident is red at first and green after each known repair",
    ""})
public final class IncidentCommand implements Callable<Integer> {
    @Option(names = "--seed", paramLabel = "N", description = "Determines the names and where the problem occurs "
            + "(default: random).")
    private Long seed;

    @Option(names = "--mine", description = "Run the brokers with your code for the green steps.")
    private boolean mine;

    @Parameters(arity = "0..*", paramLabel = "WORD", description = "The name of an incident, or one of the commands above.")
    private List<String> words = List.of();

    @Override
    public Integer call() throws IOException, InterruptedException {
        var repository = Repository.ofThisCommand();
        if (words.isEmpty() || words.equals(List.of("list"))) {
            HelpPages.incidents(repository.root(), Progress.of(repository).repairedIncidents()).forEach(System.out::println);
            return 0;
        }
        repository.requireBrokerJar();
        var options = new ArrayList<>(List.of("-Dlab.root=" + repository.root()));
        if (seed != null) {
            options.add("-Dincident.seed=" + seed);
        }
        options.add("-Dincident.mine=" + mine);
        // the broker's jar has the codecs, which the reader may choose for a producer; the next two have graphs and Avro
        var classPath = List.of(repository.incidentsJar(), repository.commandJar(), repository.brokerJar(),
            repository.consoleJar(), repository.registryJar());
        return ChildProcess.run(
            ChildProcess.java(ChildProcess.joined(classPath), options, "brokerfromscratch.incidents.play.IncidentMain", words));
    }
}

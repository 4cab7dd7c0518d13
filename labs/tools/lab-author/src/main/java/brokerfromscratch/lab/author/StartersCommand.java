package brokerfromscratch.lab.author;

import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.main.AuthorTool;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "starters", description = {
    "Generates the starters of the labs and the lists of their signatures from the marks in the finished layers.",
    "With --check, it writes nothing, but shows where the commit HEAD differs from the generated files."})
public final class StartersCommand implements AuthorTool {
    @Parameters(paramLabel = "NN",
        arity = "0..*", description = "The numbers of labs (default: all).")
    private List<String> labs = List.of();

    @Option(names = "--check", description = "Compare with the commit HEAD instead; the exit code is 1 if anything differs.")
    private boolean check;

    @Override
    public Integer call() throws IOException {
        var repository = Repository.ofThisCommand();
        var terminal = Terminal.ofThisProcess();
        var all = new ArrayList<Starters>();
        for (var places : LabPlaces.of(repository, labs)) {
            all.add(Starters.generate(places));
        }
        all.forEach(Starters::requireSome);
        return check ? compare(all, new GitHead(repository), terminal) : write(all, terminal);
    }

    static int write(List<Starters> all, Terminal terminal) throws IOException {
        for (var starters : all) {
            var edited = new EditedStarters(starters);
            edited.save().ifPresent(folder -> terminal.say("%s: your changed files are saved in %s",
                starters.places().lab().folder(), starters.places().repository().show(folder)));
            var done = starters.write();
            edited.rememberWritten();
            terminal.say("%s: %d starters%s", starters.places().lab().folder(), starters.count(),
                    done.isEmpty() ? ", unchanged" : "");
            done.forEach(line -> terminal.say("%s", "  " + line));
        }
        return 0;
    }

    private static int compare(List<Starters> all, GitHead head, Terminal terminal) {
        var staleLabs = new ArrayList<String>();
        for (var starters : all) {
            var differences = starters.differencesFrom(head);
            differences.forEach(line -> terminal.say("%s", line));
            if (!differences.isEmpty()) {
                staleLabs.add(starters.places().lab().lab());
            }
        }
        if (staleLabs.isEmpty()) {
            terminal.say("The starters in HEAD are up to date.");
            return 0;
        }
        terminal.say("These files are stale in HEAD. Run `./lab author starters %s`, look at the changes, and commit them.",
            String.join(" ", staleLabs));
        return 1;
    }
}

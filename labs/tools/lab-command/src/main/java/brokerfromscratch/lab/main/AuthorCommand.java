package brokerfromscratch.lab.main;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code lab author}: commands for authors of labs. */
@Command(name = "author", synopsisSubcommandLabel = "COMMAND",
    description = "For trainers and authors: packs the course, generates the learners' files, and verifies the labs.",
    commandListHeading = "%nCommands:%n")
final class AuthorCommand implements Runnable {
    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(),
            "`author` needs a command: archive, starters, verify or clients");
    }
}

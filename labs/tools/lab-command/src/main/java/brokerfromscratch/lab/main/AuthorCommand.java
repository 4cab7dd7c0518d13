package brokerfromscratch.lab.main;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code lab author}: commands for authors of labs. */
@Command(name = "author", synopsisSubcommandLabel = "COMMAND",
    description = "For authors of labs: generates the learners' files, and proves that the parts of a lab agree.",
    commandListHeading = "%nCommands:%n")
final class AuthorCommand implements Runnable {
    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(),
            "`author` needs a command: starters, verify or clients");
    }
}

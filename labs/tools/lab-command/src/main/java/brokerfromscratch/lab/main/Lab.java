package brokerfromscratch.lab.main;

import brokerfromscratch.lab.Jdk;
import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.WrongUse;
import brokerfromscratch.lab.classroom.GradeCommand;
import brokerfromscratch.lab.classroom.HandInCommand;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.explore.BreakCommand;
import brokerfromscratch.lab.explore.CompareCommand;
import brokerfromscratch.lab.explore.ConnectCommand;
import brokerfromscratch.lab.explore.ConsoleCommand;
import brokerfromscratch.lab.explore.DemoCommand;
import brokerfromscratch.lab.explore.DiagnoseCommand;
import brokerfromscratch.lab.explore.DoctorCommand;
import brokerfromscratch.lab.explore.IncidentCommand;
import brokerfromscratch.lab.explore.JShellCommand;
import brokerfromscratch.lab.explore.KafkaCommand;
import brokerfromscratch.lab.explore.LookCommand;
import brokerfromscratch.lab.explore.RunCommand;
import brokerfromscratch.lab.explore.ZooKeeperCommand;
import brokerfromscratch.lab.learner.CheckCommand;
import brokerfromscratch.lab.learner.CourseOverview;
import brokerfromscratch.lab.learner.HintCommand;
import brokerfromscratch.lab.learner.ImportCommand;
import brokerfromscratch.lab.learner.MomentCommand;
import brokerfromscratch.lab.learner.ResetCommand;
import brokerfromscratch.lab.learner.RouteChoice;
import brokerfromscratch.lab.learner.SolutionCommand;
import brokerfromscratch.lab.learner.StartCommand;
import brokerfromscratch.lab.learner.WatchCommand;
import brokerfromscratch.lab.learner.WhichCommand;
import brokerfromscratch.lab.pages.BookCommand;
import brokerfromscratch.lab.pages.SlidesCommand;
import brokerfromscratch.lab.sites.SiteCommand;
import brokerfromscratch.lab.tasks.TaskRoute;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The {@code lab} command. The scripts {@code lab} and {@code lab.cmd} build its jar if necessary, and start it. */
@Command(name = "lab", synopsisSubcommandLabel = "COMMAND",
    description = {"Broker from Scratch: you build a broker for Kafka's clients.",
        "Without a COMMAND, it shows your progress and the next step."},
    footer = "./lab COMMAND --help explains a command.",
    subcommands = {
        DemoCommand.class,
        RunCommand.class,
        ConsoleCommand.class,
        LookCommand.class,
        KafkaCommand.class,
        ZooKeeperCommand.class,
        SiteCommand.class,
        ConnectCommand.class,
        CompareCommand.class,
        BreakCommand.class,
        DiagnoseCommand.class,
        IncidentCommand.class,
        JShellCommand.class,
        DoctorCommand.class,
        BookCommand.class,
        SlidesCommand.class,
        AuthorCommand.class,
        StartCommand.class,
        CheckCommand.class,
        WatchCommand.class,
        MomentCommand.class,
        HintCommand.class,
        SolutionCommand.class,
        ResetCommand.class,
        WhichCommand.class,
        HandInCommand.class,
        GradeCommand.class,
        ImportCommand.class})
final class Lab implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Option(names = {"-h", "--help"}, usageHelp = true, scope = CommandLine.ScopeType.INHERIT, description = "Show this help.")
    private boolean help;

    @Option(names = "--all", description = "Show every lab in the course.")
    private boolean wholeCourse;

    @Option(names = "--route", paramLabel = "NAME", arity = "0..1", description = "List the routes, or choose one.")
    private String route;

    @Option(names = "--pace", paramLabel = "PACE", arity = "0..1",
        description = "List the paces, or choose one: tasks, lines or design.")
    private String pace;

    /** Programs read some of the output, so numbers must have the same digits in each locale. */
    public static void main(String[] arguments) {
        Locale.setDefault(Locale.ROOT);
        var exitCode = execute(arguments);
        Caches.makeIfMissing();
        System.exit(exitCode);
    }

    /** Runs one command. Returns its exit code: 0 done, 1 failed, 2 wrong use, 3 nothing was judged. */
    static int execute(String... arguments) {
        try {
            var lab = commandLine();
            var words = List.of(withHelpLast(arguments));
            return lab.execute(LabWords.in(lab.getCommandSpec(), words).withStepApart().orElse(words).toArray(String[]::new));
        } catch (NoClassDefFoundError e) {
            return Errors.failed(e);
        }
    }

    /** Turns {@code lab help hint} into {@code lab hint --help}. */
    private static String[] withHelpLast(String... arguments) {
        if (arguments.length == 0 || !arguments[0].equals("help")) {
            return arguments;
        }
        return Stream.concat(Arrays.stream(arguments).skip(1), Stream.of("--help")).toArray(String[]::new);
    }

    static CommandLine commandLine() {
        var lab = new CommandLine(new Lab());
        ServiceLoader.load(AuthorTool.class).forEach(lab.getSubcommands().get("author")::addSubcommand);
        lab.setColorScheme(CommandLine.Help.defaultColorScheme(CommandLine.Help.Ansi.OFF));
        lab.setUsageHelpWidth(130);
        CommandGroups.arrange(lab);
        abbreviateSynopses(lab);
        lab.getSubcommands().get("kafka").setStopAtPositional(true);        // everything after the tool's name is for the tool
        lab.getSubcommands().get("zookeeper").setStopAtPositional(true);
        lab.setExecutionStrategy(Lab::run);
        lab.setParameterExceptionHandler(Errors::wrongUse);
        lab.setExecutionExceptionHandler((e, commandLine, parsed) -> Errors.failed(e, commandLine, parsed.originalArgs()));
        return lab;
    }

    /** Each option has its own line in the help, so a synopsis that repeats them only delays the description. */
    private static void abbreviateSynopses(CommandLine parent) {
        for (var command : parent.getSubcommands().values()) {
            command.getCommandSpec().usageMessage().abbreviateSynopsis(true);
            abbreviateSynopses(command);
        }
    }

    /** Before each command, it looks for labs that have a new edition since the last one. Authors may be writing that edition. */
    private static int run(CommandLine.ParseResult parsed) {
        if (!parsed.hasSubcommand() || !parsed.subcommand().commandSpec().name().equals("author")) {
            try {
                ImportCommand.startNewEditions(Repository.ofThisCommand());
                if (Jdk.hasCompiler()) {            // reading the project needs one, but this command may not
                    TaskRoute.followProject(LearnerContext.ofThisCommand());
                }
            } catch (IOException | LabException e) {
                throw new CommandLine.ExecutionException(parsed.commandSpec().commandLine(), e.getMessage(), e);
            }
        }
        return new CommandLine.RunLast().execute(parsed);
    }

    /** Returns the learner's place for advice after an error. It's empty if reading it fails, so that the first error stays. */
    static Optional<LearnerContext> learnerIfReadable() {
        try {
            var context = LearnerContext.ofThisCommand();
            if (Jdk.hasCompiler()) {
                TaskRoute.followProject(context);
            }
            return Optional.of(context);
        } catch (LabException e) {
            return Optional.empty();
        }
    }

    /** {@code lab} alone: one screen, or the whole course. */
    @Override
    public Integer call() throws IOException {
        if (pace != null && route != null && !route.equals("scratch")) {
            throw new WrongUse("only the scratch route has paces");
        } else if (pace != null) {
            new RouteChoice(LearnerContext.ofThisCommand()).choosePace(pace);
            return 0;
        } else if (route != null) {
            new RouteChoice(LearnerContext.ofThisCommand()).choose(route);
            return 0;
        }
        if (wholeCourse) {
            CourseOverview.show();
        } else {
            CourseOverview.showBriefly();
        }
        return 0;
    }

    @Command(description = {"Prints a bash and zsh script that completes commands and options when you press Tab.",
        "In this terminal: eval \"$$(./lab completion)\""})
    private int completion() {
        // The script calls compopt only if it exists. This alias would pretend so in zsh, but doesn't apply within an eval.
        System.out.print(AutoComplete.bash("lab", spec.commandLine()).replace("  alias compopt=complete\n", ""));
        return 0;
    }
}

package brokerfromscratch.lab.author;

import brokerfromscratch.brokers.machine.Processes;
import brokerfromscratch.lab.ChildProcess;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.WrongUse;
import brokerfromscratch.lab.check.ChallengeRun;
import brokerfromscratch.lab.check.CheckEngine;
import brokerfromscratch.lab.check.ExamRun;
import brokerfromscratch.lab.check.LabClassPath;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.main.AuthorTool;
import brokerfromscratch.lab.rules.RulesRun;
import brokerfromscratch.testkit.outside.KafkaAsProgram;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs the proofs of labs 31 to 38. */
@Command(name = "stages", description = {
    "Proves that the parts of labs 31 to 38 agree: texts, pieces, checks and mistakes.",
    "Our broker must fail a lab before it, compile wherever the book runs it, and pass each step's checks after that step.",
    "The exit code is 1 if a proof fails."})
public final class StagesCommand implements AuthorTool {
    private enum Part { texts, pieces, before, after, moment, tasks, stubs, alternatives, mistake, mistakes, exam, challenge }

    @Parameters(paramLabel = "NN", arity = "0..*", description = "The numbers of labs (default: all).")
    private List<String> labs = List.of();

    @Option(names = "--only", paramLabel = "PART", split = ",",
        description = "Some of: texts, pieces, before, after, moment (of after, only this), mistakes, mistake (only the first), "
            + "tasks or stubs (the quick tests judge each task's answers, stub and wrong answers), "
            + "alternatives (the other answers to all tasks pass the checks), exam (of lab 38), "
            + "challenge (which our broker leaves to the reader).")
    private Set<Part> parts = EnumSet.complementOf(EnumSet.of(Part.moment, Part.mistake, Part.exam, Part.challenge));

    @Option(names = "--command", paramLabel = "COMMAND",
        description = "For after, moment, exam and challenge: another broker. It must pass the same checks.")
    private String command;

    @Option(names = "--apache", paramLabel = "DIR", description = "The same for Apache Kafka, whose jars are in this folder.")
    private Path apache;

    private final Terminal terminal = Terminal.ofThisProcess();
    private boolean holds = true;

    @Override
    public Integer call() throws IOException, InterruptedException {
        var course = Course.of(Repository.ofThisCommand());
        var chosen = labs.isEmpty() ? course.ownBrokerLabs() : course.named(labs, course.ownBrokerLabs());
        if (chosen.size() < labs.size()) {
            throw new WrongUse("this command is for labs 31 to 38. For the others: ./lab author verify");
        }
        var first = chosen.get(0);
        try (var engine = CheckEngine.open(first.repository());
                var tests = new RulesRun(first.repository(), first.check(), first::pieces)) {
            for (var lab : chosen) {
                terminal.say("%s", lab.folder());
                prove(new StageProofs(lab, LabPlaces.of(lab), engine, tests));
                if (parts.contains(Part.exam) && lab.lab().equals(ExamRun.LAB)) {
                    var ours = lab.check().withSources(lab.finishedRoot());
                    holds &= new ExamRun(ours, otherBroker(), null).run(lab.repository(), lab.home(), terminal) == 0;
                }
                if (parts.contains(Part.challenge)) {
                    var job = lab.check(otherBroker(), false, false).withSources(lab.finishedRoot());
                    holds &= new ChallengeRun(job, lab.home()).run(lab.repository(), terminal) == 0;
                }
            }
        }
        return holds ? 0 : 1;
    }

    private void prove(StageProofs proofs) throws IOException, InterruptedException {
        if (parts.contains(Part.texts)) {
            tell(proofs.textsAgree());
        }
        if (parts.contains(Part.pieces)) {
            tell(proofs.piecesCompile());
        }
        if (parts.contains(Part.before)) {
            tell(proofs.failsBefore());
        }
        if (parts.contains(Part.after) && apache == null && command == null) {
            for (var step : proofs.places().lab().steps()) {
                tell(proofs.passesStep(step.number()));
            }
        } else if (parts.contains(Part.after) || parts.contains(Part.moment)) {
            tell(proofs.passes(otherBroker(), !parts.contains(Part.after)));
        }
        proveTasks(proofs);
        var count = mistakesToProve();
        for (var name : proofs.mistakes().stream().limit(count).toList()) {
            tell(proofs.mistakeIsCaught(name));
        }
    }

    private void proveTasks(StageProofs proofs) throws IOException {
        if (parts.contains(Part.tasks) || parts.contains(Part.stubs) || parts.contains(Part.mistakes)) {
            proofs.tasks().forEach(this::tell);
        }
        if (parts.contains(Part.alternatives)) {
            tell(proofs.alternativesPass());
        }
    }

    private int mistakesToProve() {
        if (parts.contains(Part.mistakes)) {
            return Integer.MAX_VALUE;
        }
        return parts.contains(Part.mistake) ? 1 : 0;
    }

    /** Returns the command that starts the broker to be judged instead of ours, or null. */
    private String otherBroker() {
        if (apache == null) {
            return command;
        }
        var classPath = apache.toAbsolutePath() + File.separator + "*" + File.pathSeparator
            + ChildProcess.joined(LabClassPath.of(Repository.ofThisCommand()).ours());
        return "\"%s\" -Xmx512m %s -cp \"%s\" %s"
            .formatted(Processes.jdk("java"), String.join(" ", Processes.JAVA_OPTIONS), classPath,
                KafkaAsProgram.class.getName());
    }

    private void tell(Proof proof) {
        terminal.say("%s", proof.inWords());
        holds &= proof.holds();
    }
}

package brokerfromscratch.lab.course;

import brokerfromscratch.lab.Jdk;
import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.WrongUse;
import brokerfromscratch.lab.check.CheckEngine;
import brokerfromscratch.lab.check.CheckJob;
import brokerfromscratch.lab.check.CheckResult;
import brokerfromscratch.lab.check.LabReport;
import brokerfromscratch.lab.check.OutsideRun;
import brokerfromscratch.lab.check.Problem;
import brokerfromscratch.lab.check.ReportText;
import brokerfromscratch.lab.check.Status;
import brokerfromscratch.lab.marks.OwnBrokerSource;
import brokerfromscratch.lab.marks.SourceLimits;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.pieces.Pieces;
import brokerfromscratch.lab.project.Pace;
import brokerfromscratch.lab.project.ProjectRecord;
import brokerfromscratch.lab.project.Stop;
import brokerfromscratch.lab.project.TaskState;
import brokerfromscratch.lab.slips.GuidedWay;
import brokerfromscratch.lab.slips.Occasion;
import brokerfromscratch.lab.slips.WithOurAnswers;
import brokerfromscratch.lab.steps.LabFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A lab in which the learner extends a whole program of their own, and its checks judge that from outside. All these labs share
 * one project, which has only the learner's code.
 */
public final class OwnBrokerLab extends CourseLab {
    /** The small broker's reader opens only this project. */
    public static final String IDE_FOLDER = "labs/" + OwnBrokerProject.FOLDER;

    private final OwnBrokerProject shared;
    private GuidedWay guidedWay;                    // null until it is needed

    OwnBrokerLab(Repository repository, Row row, OwnBrokerProject shared) {
        super(repository, row);
        this.shared = shared;
    }

    public OwnBrokerProject shared() {
        return shared;
    }

    /** Returns the pieces of all eight labs. */
    public Pieces pieces() {
        return shared.pieces();
    }

    /** Returns our broker as it is before this lab. */
    public OwnBrokerSource oursBefore() {
        return oursAfter(0);
    }

    /** Returns our broker as it is after this lab. */
    public OwnBrokerSource oursAfter() {
        return oursAfter(Integer.MAX_VALUE);
    }

    /** Returns our broker as it is after a step of this lab. */
    public OwnBrokerSource oursAfter(int step) {
        return new OwnBrokerSource(pieces().programAfter(Integer.parseInt(lab()), step));
    }

    @Override
    public void start(Integer stepOrNull, boolean withOurs, LearnerContext context) throws IOException {
        var step = withOurs || stepOrNull != null ? file().step(Objects.requireNonNullElse(stepOrNull, 1))
            : context.step(file(), null);
        if (withOurs) {
            new OwnBrokerStep(this, step.number(), context).takeBefore();
        } else if (shared.isEmpty()) {
            shared.save(shared.record().at(null, shared.latestRelease()));
        }
        var opening = new LabStart(this, context);
        opening.begin();
        opening.tell(() -> step, any -> repository().show(shared.isEmpty() ? sources().resolve("Main.java") : sources()));
        if (!context.hasPace(Pace.DESIGN)) {
            context.terminal().say("  guided  open \"The guided way\" there: it builds this step line by line");
        }
        shared.remarkOnNoRecord().ifPresent(remark -> context.terminal().say("%n%s", remark));
        offerOurs(step.number(), context.terminal());
    }

    /** Says how to begin without the steps before, if the learner has not done them. */
    private void offerOurs(int step, Terminal terminal) {
        if (shared.isEmpty() && (step > 1 || Integer.parseInt(lab()) != OwnBrokerSource.FIRST_LAB)) {
            terminal.say("");
            terminal.say("Your project is empty, but this step builds on the earlier ones.");
            terminal.say("Begin with %s, or take our code for them: %s", LearnerContext.type("start", OwnBrokerSource.FIRST_LAB),
                LearnerContext.type("start", lab(), step, "--ours"));
        }
    }

    @Override
    public CheckJob check() {
        return job(null, OutsideRun.complete());
    }

    /** Begins with the step on which the learner works. */
    @Override
    public CheckJob check(String commandOrNull, boolean debug, boolean all) {
        if (debug) {
            throw new WrongUse("your broker is a separate program. To debug it, start Main in your IDE: see " + readme());
        }
        var steps = file().steps();
        var progress = Progress.of(repository()).lab(lab());
        var current = steps.stream().map(LabFile.Step::number).filter(step -> !progress.isGreen(step)).findFirst();
        return job(null, OutsideRun.complete().of(commandOrNull).from(current.orElse(steps.size())).untilRed(!all));
    }

    @Override
    public AnswerKey answerKey() {
        return new AnswerKey.OfOwnBroker(this);
    }

    @Override
    public StarterFiles starters() {
        return new StarterFiles(this, OwnBrokerSource.EMPTY.files());
    }

    @Override
    public void showSolution(LabFile.Step step, LearnerContext context) throws IOException {
        new OwnBrokerStep(this, step.number(), context).show();
    }

    @Override
    public List<String> differences(Path sources, LabReport report) {
        return differences(sources, report, check -> WithOurAnswers.UNKNOWN);
    }

    /** @param trial repeats a failed check with our answers */
    public List<String> differences(Path sources, LabReport report, Function<CheckResult, WithOurAnswers> trial) {
        if (report.judge() instanceof OutsideRun run && !run.command().isEmpty()) {
            return List.of();
        }
        if (report.problem() != null) {
            return report.problem().kind() != Problem.Kind.DOES_NOT_COMPILE ? List.of() : differences(sources,
                Occasion.Kind.COMPILE_ERROR, Occasion.WHOLE_LAB, String.join("\n", report.problem().lines()));
        }
        return report.checks().stream().filter(check -> check.status() == Status.FAILED && !check.isReview()).findFirst()
            .map(check -> differences(sources, Occasion.Kind.FAILED_CHECK, check.step(),
                check.message() + "\n" + String.join("\n", check.output()), () -> trial.apply(check)))
            .orElse(List.of());
    }

    /** Returns lines that show where the sources differ from the book's. The first is empty, to set them off. */
    public List<String> differences(Path sources, Occasion.Kind kind, int step, String failure) {
        return differences(sources, kind, step, failure, () -> WithOurAnswers.UNKNOWN);
    }

    /** The same for a failed test that can be repeated with our answers. */
    public synchronized List<String> differences(Path sources, Occasion.Kind kind, int step, String failure,
            Supplier<WithOurAnswers> trial) {
        if (!Jdk.hasCompiler()) {
            return List.of();
        }
        try {
            SourceLimits.require(sources);
            guidedWay = guidedWay == null ? new GuidedWay(pieces()) : guidedWay;
            var record = sources.equals(sourceRoot()) ? shared.record() : ProjectRecord.NONE;
            var lines = guidedWay.compare(sources, new Occasion(kind, Integer.parseInt(lab()), step, failure, trial),
                shared.ours().changes().possiblyAfter(record.release()),
                record.pace() == Pace.TASKS ? supplied() : Optional.empty());
            return lines.isEmpty() ? lines : Stream.concat(Stream.of(""), lines.stream()).toList();
        } catch (IOException | UncheckedIOException | LabException e) {
            return List.of();                       // a file is being replaced, is too large, or is missing: the verdict stands
        }
    }

    private Optional<GuidedWay.Supplied> supplied() {
        var project = shared.read();
        var step = project.position().step();
        var repair = project.isIncomplete() ? LearnerContext.type("start") : OwnBrokerProject.restoring(step, true);
        var filledIn = project.tasks().stream().filter(task -> project.state(task) == TaskState.OURS).map(Piece::id)
            .collect(Collectors.toSet());
        return step.equals(Stop.BEGINNING) ? Optional.empty() : Optional.of(new GuidedWay.Supplied(step, repair, filledIn));
    }

    /** The failure is our own broker as it is before the lab. */
    @Override
    public int showFailure(Terminal terminal) throws IOException {
        var job = job(null, OutsideRun.complete().untilRed(true));
        terminal.say("The opening failure of lab %s: its checks run against our broker from before this lab.%n", lab());
        var work = home().resolve("target/lab/break");
        try (var engine = CheckEngine.open(repository())) {
            var report = engine.check(job.withSources(oursBefore().writeTo(work.resolve("sources"))).withWork(work));
            ReportText.firstFailure(report, home(), terminal.showsBlocks()).forEach(line -> terminal.say("%s", line));
        }
        return 0;
    }

    @Override
    public Path finishedForMoment() throws IOException {
        return oursAfter().writeTo(home().resolve(COMPLETED));
    }

    @Override
    public Path learnersForMoment(Terminal terminal) {
        return sourceRoot();
    }

    /** Saves nothing: only {@code lab check} finishes such a lab, because it also checks the evenings before. */
    @Override
    public int afterMoment(LabReport report, LearnerContext context) {
        return report.isMomentRed() ? 1 : 0;
    }

    @Override
    public LayerLab layerFor(String command) {
        throw new LabException("`lab %s` needs a layer of the large broker, but in lab %s you write a separate program. See %s"
            .formatted(command, lab(), readme()));
    }

    private String readme() {
        return repository().show(home().resolve("README.md"));
    }

    /** The learner may add packages of their own. */
    @Override
    public boolean takes(String file, String folder, Set<String> starters) {
        return folder.matches(folderOfPackage() + "(/(?!checks).+)?");
    }

    @Override
    public OwnBrokerLab in(Repository clone) {
        return new OwnBrokerLab(clone, row(), new OwnBrokerProject(clone));
    }

    @Override
    String project() {
        return OwnBrokerProject.FOLDER;
    }

    @Override
    public Path answers() {
        return solution().resolve("answers").resolve(folder());
    }

    @Override
    public String packageOfChecks() {
        return folderOfPackage() + "/checks/lab" + lab();
    }

    @Override
    public Path checks() {
        return programs().resolve(packageOfChecks());
    }

    @Override
    Path yaml() {
        return home().resolve("steps").resolve(folder() + ".yaml");
    }
}

package brokerfromscratch.lab.course;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.OperatingSystem;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.check.CheckJob;
import brokerfromscratch.lab.check.Judge;
import brokerfromscratch.lab.check.LabReport;
import brokerfromscratch.lab.marks.MarkedLayer;
import brokerfromscratch.lab.steps.LabFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** A lab of the course. It may be only planned. Commands use these methods, and do not know which kind of lab they have. */
public abstract sealed class CourseLab permits ExerciseLab, LayerLab, OwnBrokerLab {
    /** The program that shows the failures of a chapter without a lab. */
    public static final String OF_CHAPTER = "ItBreaks";
    /** The folder in {@link #home} for sources that were completed for the moment. */
    public static final String COMPLETED = "target/lab/completed";

    private final Repository repository;
    private final Row row;

    /**
     * A line of {@code course.yaml}.
     *
     * @param lab         two digits
     * @param packageName of the classes that the learner writes
     * @param learn       one line for the list of labs
     */
    record Row(String lab, String name, String packageName, String learn) {}

    CourseLab(Repository repository, Row row) {
        this.repository = repository;
        this.row = row;
    }

    // ---- what commands ask for ----

    /**
     * Makes this the current lab, and tells the learner what to open.
     *
     * @param stepOrNull the step to begin at
     * @param withOurs   begin with our code as it is before that step
     */
    public abstract void start(Integer stepOrNull, boolean withOurs, LearnerContext context) throws IOException;

    /** Returns the job with all checks of what the learner has written. */
    public abstract CheckJob check();

    /**
     * Returns the job for somebody who works on this lab now.
     *
     * @param commandOrNull starts the program to judge
     * @param all           the learner wants to see all failures, not only the first
     */
    public abstract CheckJob check(String commandOrNull, boolean debug, boolean all);

    /** Returns the learner's sources by their path in the clone. */
    public Map<String, byte[]> handIn() throws IOException {
        var files = new TreeMap<String, byte[]>();
        for (var source : MarkedLayer.sourceFiles(sourceRoot())) {
            files.put(MarkedLayer.name(repository.root(), source), Files.readAllBytes(source));
        }
        return files;
    }

    /** Returns what a submission is compared with. */
    public abstract AnswerKey answerKey();

    /** Returns the files that a learner begins with. */
    public abstract StarterFiles starters();

    /** Returns lines that show where the sources differ from the book's, if the report has a failure and the lab is guided. */
    public List<String> differences(Path sources, LabReport report) {
        return List.of();
    }

    /** Shows the finished code of a step. */
    public abstract void showSolution(LabFile.Step step, LearnerContext context) throws IOException;

    /** Shows the failure at the beginning of the chapter. Returns the exit code. */
    public abstract int showFailure(Terminal terminal) throws IOException, InterruptedException;

    /** Returns a source folder with the finished code of this lab. */
    public abstract Path finishedForMoment() throws IOException;

    /** Returns a source folder with the learner's code, as complete as the moment needs it. */
    public abstract Path learnersForMoment(Terminal terminal) throws IOException;

    /** Draws the conclusions from a moment that has run with the learner's code. Returns the exit code. */
    public int afterMoment(LabReport report, LearnerContext context) {
        if (context.progress().lab(lab()).isCoreGreen(report.lab())) {
            new Milestones(context.progress()).momentChecked(report.lab(), report.isMomentGreen());
        }
        context.terminal().say("");
        if (!report.isMomentGreen()) {
            context.terminal().say("To see which steps are green: %s", LearnerContext.type("check", lab()));
        }
        return report.isMomentGreen() ? 0 : 1;
    }

    /** Returns this lab for a command that works on a layer of our broker, or fails with the reason. */
    public abstract LayerLab layerFor(String command);

    /** True if a source that was sent without its folders belongs to this lab. */
    public abstract boolean takes(String file, String folderOfPackage, Set<String> starters);

    /** Returns the same lab in another clone. */
    public abstract CourseLab in(Repository clone);

    /** Returns a job for all checks. */
    CheckJob job(Path signaturesOrNull, Judge judge) {
        var file = file();
        return new CheckJob(file, sourceRoot(), finishedRoot(), programs(), signaturesOrNull, home().resolve("target/lab"),
            Set.of(), Set.of(), CheckJob.When.AFTER_GREEN_CORE, false, null, judge);
    }

    // ---- names and places ----

    public Repository repository() {
        return repository;
    }

    Row row() {
        return row;
    }

    public String lab() {
        return row.lab();
    }

    public String name() {
        return row.name();
    }

    public String packageName() {
        return row.packageName();
    }

    /** {@code minibroker/segment}. */
    public String folderOfPackage() {
        return packageName().replace('.', '/');
    }

    public String learn() {
        return row.learn();
    }

    /** The name of the learner's folder. Several labs can share it. */
    abstract String project();

    /** {@code 02-segments}. */
    public String folder() {
        return lab() + "-" + name();
    }

    /** {@code labs/02-segments}: the learner's folder. */
    public Path home() {
        return repository.root().resolve("labs").resolve(project());
    }

    /** {@code solutions/02-segments}: the folder of the finished layer. */
    public Path solution() {
        return repository.root().resolve("solutions").resolve(project());
    }

    /** {@code solutions/02-segments/answers}: wrong answers that the checks must catch, and other correct ones. */
    public abstract Path answers();

    /** {@code labs/02-segments/src/main/java}. */
    public Path sourceRoot() {
        return home().resolve("src/main/java");
    }

    /** {@code solutions/02-segments/src/main/java}. */
    public Path finishedRoot() {
        return solution().resolve("src/main/java");
    }

    /** The learner's classes. */
    public Path sources() {
        return sourceRoot().resolve(folderOfPackage());
    }

    /** {@code labs/02-segments/src/test/java}: checks, and programs such as the opening failure. */
    public Path programs() {
        return home().resolve("src/test/java");
    }

    /** Returns the package of the lab's checks, with slashes. */
    public abstract String packageOfChecks();

    /** The folder with the checks of this lab alone. */
    public abstract Path checks();

    /** The source of a program in the lab's package. It need not exist. */
    public Path program(String name) {
        return programs().resolve(folderOfPackage()).resolve(name + ".java");
    }

    /** {@code .lab/aside/02-segments}: saved files of the learner, with a folder for each time. */
    public Path aside() {
        return repository.learner().resolve("aside").resolve(project());
    }

    /** The learner's files of an earlier edition. */
    public Path aside(int edition) {
        return aside().resolve("edition-" + edition);
    }

    /** The text with the lab's steps. It need not exist. */
    Path chapter() {
        return repository.root().resolve("book/chapters/" + folder() + ".adoc");
    }

    /** Returns what the learner opens in an IDE, in words. */
    String ideProject() {
        return (this instanceof OwnBrokerLab ? OwnBrokerLab.IDE_FOLDER : "the labs folder")
            + " as your project, not the one above it";
    }

    public boolean exists() {
        return Files.isRegularFile(yaml());
    }

    /** True for a chapter that is complete without a lab, such as 19. */
    public boolean isChapterOnly() {
        return !exists() && Files.exists(program(OF_CHAPTER));
    }

    /** Fails for a chapter that is complete without a lab, and says what it has instead. */
    public void rejectChapterOnly() {
        if (isChapterOnly()) {
            throw new LabException("chapter %1$s has no code to write. Read it: %2$s book %1$s. Run its failures: %2$s break %1$s"
                .formatted(lab(), OperatingSystem.labCommand()));
        }
    }

    /** True if the finished code exists. Some layers have no lab yet. */
    public boolean hasSolution() {
        return Files.isDirectory(finishedRoot());
    }

    /** Reads the lab's {@code lab.yaml}. */
    public LabFile file() {
        rejectChapterOnly();
        if (!exists()) {
            var isBegun = Files.isDirectory(home()) && !Files.isDirectory(programs());
            throw new LabException("lab %s is planned%s. Labs that exist: %s".formatted(folder(), isBegun
                ? ": its folder has no lab.yaml yet"
                : hasSolution() ? "; until it exists, the broker uses its finished layer" : "",
                Course.of(repository).existing()));
        }
        return LabFile.read(yaml());
    }

    abstract Path yaml();

    @Override
    public boolean equals(Object other) {
        return other instanceof CourseLab that && repository.equals(that.repository) && row.equals(that.row);
    }

    @Override
    public int hashCode() {
        return row.hashCode();
    }
}

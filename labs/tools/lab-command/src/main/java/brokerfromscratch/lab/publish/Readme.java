package brokerfromscratch.lab.publish;

import static brokerfromscratch.lab.publish.Markdown.escaped;
import static brokerfromscratch.lab.publish.Markdown.mine;

import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.check.CheckResult;
import brokerfromscratch.lab.check.LabReport;
import brokerfromscratch.lab.check.Status;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.publish.ScriptRecorder.Picture;
import brokerfromscratch.lab.steps.LabFile;
import brokerfromscratch.lab.tasks.TaskResult;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Writes the README's Markdown, in the learner's voice. It never quotes a failure, whose message may have any text.
 *
 * <p>For the small broker, it says how many tasks the learner wrote and, if it's more than a quarter, how much of the code the
 * course provides. It also names the labs in which the learner got finished code and wrote no task. The course's name links to
 * the clone's remote {@code origin}, unless that is a folder.
 *
 * <p>It has the last run of {@code lab demo --mine --brokers 3} that passed and the last complete {@code lab incident night},
 * that of the learner's route first. On the route for applications, it begins with the application. It speaks to a visitor, so
 * "your" becomes "my", even in the output of a moment.
 */
final class Readme {
    static final String LICENCE = "licenses/broker-from-scratch.txt";
    private static final String COURSE = "*Broker from Scratch*";
    private static final String ALL_PASSED = "\u2713 ";
    private static final int MOST_LINES = 60;
    private static final Pattern LONG_LINE = Pattern.compile("(?m)^(?=.{96})(.{60,95}) ");

    private final Markdown page = new Markdown();
    private final Course course;
    private final Privacy privacy;
    private final boolean isAboutApplication;

    /** All that was found out about a lab in this run. */
    record Section(LabSnapshot work, LabReport report, SolutionUse origin, Optional<Picture> picture,
        Optional<ExamResult> exam) {}

    Readme(Course course, Privacy privacy, boolean isAboutApplication) {
        this.course = course;
        this.privacy = privacy;
        this.isAboutApplication = isAboutApplication;
    }

    String title() {
        return isAboutApplication ? "A Kafka application that watches refrigerated containers"
            : "Building a Kafka-compatible broker";
    }

    /**
     * @param name    empty for none
     * @param address from which the course was cloned
     */
    String of(List<Section> sections, String name, Optional<String> address, Finales finales) {
        var whose = name.isBlank() ? "My work" : "The work of " + escaped(name);
        if (isAboutApplication) {
            page.paragraph("Refrigerated containers on ships report their temperatures. Connections fail, readings arrive late "
                + "or twice, and programs crash. The Java application on this page must still count each reading once and "
                + "raise the right alarms.");
            page.paragraph("%s in %s, a course on Apache Kafka's clients, Kafka Streams, and the broker behind them.", whose,
                courseAt(address));
        } else {
            page.paragraph("%s in %s, a course on building a message broker in Java for unmodified Apache Kafka clients.", whose,
                courseAt(address));
        }
        finales.writeTo(page,
            sections.stream().collect(Collectors.toMap(each -> each.work().lab().lab(), each -> each.report().sources())));
        if (sections.size() > 1) {
            page.paragraph("## The labs");
            overview(sections);
        }
        sections.forEach(this::section);
        page.paragraph("## About these results");
        page.paragraph("`lab hand-in` ran the course's checks on exactly these sources on %s, with version %s of the course "
            + "and Java %d. To repeat that, copy a lab's sources into the course and run `./lab check` with its number.",
            LocalDate.now(ZoneOffset.UTC), Repository.version(), Runtime.version().feature());
        if (!sections.stream().allMatch(section -> section.work().isOwnBroker())) {
            page.paragraph("The files in `labs` began as the course's starters and need the course to compile. The "
                + "course's finished code provides the rest of the broker and can stand in for an unfinished step while another "
                + "one is checked.");
        }
        page.paragraph("What comes from the course (starters, solutions, build files, and the texts and drawings of this "
            + "page) is under the [Apache License 2.0](%s). Apache Kafka is a trademark of the Apache Software Foundation.",
            LICENCE);
        return page.toString();
    }

    /** A browser cannot open an address for SSH, but the usual hosts have a page at the same path. */
    static String courseAt(Optional<String> address) {
        return address.map(clone -> clone.replaceFirst("^git@(.+):", "https://$1/").replaceFirst("\\.git$", ""))
            .map(page -> "[%s](%s)".formatted(COURSE, page)).orElse(COURSE);
    }

    private void overview(List<Section> sections) {
        page.line("| Lab | Subject | Checks |\n|---|---|---|");
        for (var section : sections) {
            var hasAuthors = section.work().isOwnBroker() && !section.origin().ofProject(course).isEmpty();
            var hasRemark = section.report().lab().steps().stream()
                .anyMatch(step -> !section.origin().ofStep(step.number()).isEmpty());
            page.line("| [%s](%s) | %s | %s%s |".formatted(escaped(heading(section)),
                LabSnapshot.placeOf(section.work().lab()),
                mine(section.report().lab().learn()), result(section.report()),
                hasAuthors ? "; see below who wrote what" : hasRemark ? "; see the remarks on the course's solution" : ""));
        }
        page.line("");
    }

    private static String heading(Section section) {
        var lab = section.report().lab();
        return section.work().isOwnBroker() ? "A whole broker, up to lab " + lab.lab() : lab.lab() + " " + lab.title();
    }

    private void section(Section section) {
        var lab = section.work().lab();
        page.paragraph("## %s", escaped(heading(section)));
        if (section.work().isOwnBroker()) {
            page.paragraph("A standalone program, built on the JDK and kafka-clients. The checks start it and test it from "
                + "outside. %s", String.join(" ", section.origin().ofProject(course)));
        } else {
            page.paragraph("The subject: %s. [The sources](%s/%s) are for edition %d of this lab.",
                mine(section.report().lab().learn()), LabSnapshot.placeOf(lab), lab.folderOfPackage(),
                section.report().lab().edition());
        }
        section.picture().ifPresent(picture -> picture(picture, LabSnapshot.recordingOf(lab)));
        section.exam().ifPresent(this::exam);
        if (section.report().problem() != null) {
            page.paragraph("No checks were run because these sources don't compile against the course code yet.");
        } else {
            steps(section);
            moment(section.report());
        }
        if (section.work().isOwnBroker()) {
            tasks(section.origin());
            howToRun(lab.lab());
        }
    }

    private void picture(Picture picture, String file) {
        page.paragraph("![%s](%s)", escaped(picture.title()), file);
        if (picture.methods().isEmpty()) {
            page.paragraph("Three processes of my broker: a red one is killed, an orange one paused, and a violet one cut off.");
        } else {
            page.paragraph("This is a recording of a simulation. These methods of my sources ran while it was made, and the "
                + "course's code did the rest: `%s`.", String.join("`, `", picture.methods()));
        }
    }

    private void exam(ExamResult exam) {
        page.paragraph("**The exam** injects random failures into three nodes while clients write and read. %s",
            exam.verdict());
        printed(exam.lines());
    }

    private void steps(Section section) {
        var report = section.report();
        var rows = new ArrayList<List<String>>();
        report.ofMoment().stream().filter(CheckResult::isOfEarlierLab)
            .collect(Collectors.groupingBy(check -> check.title().substring(4, 6), TreeMap::new, Collectors.toList()))
            .forEach((lab, checks) -> rows.add(List.of("Lab " + lab + ": " + mine(course.lab(lab).file().title()),
                count(checks), "")));
        for (var step : report.lab().steps()) {
            var title = (section.work().isOwnBroker() ? "Lab " + report.lab().lab() + ", step " : "Step ") + step.number() + ": "
                + mine(step.title()) + (step.kind() == LabFile.Kind.core ? "" : " (optional)");
            rows.add(List.of(title, count(report.ofStep(step.number())), section.origin().ofStep(step.number())));
        }
        if (!report.ofOwnMoment().isEmpty()) {
            rows.add(List.of("All together", count(report.ofOwnMoment()), ""));
        }
        var columns = rows.stream().allMatch(row -> row.get(2).isEmpty()) ? 2 : 3;
        rows.addAll(0, List.of(List.of("Part", "Checks", "Remark"), List.of("---", "---", "---")));
        rows.forEach(row -> page.line("| " + String.join(" | ", row.subList(0, columns)) + " |"));
        page.line("");
    }

    private void moment(LabReport report) {
        var checks = report.ofOwnMoment();
        var lines = checks.stream().flatMap(check -> check.output().stream()).map(Markdown::inFirstPerson).toList();
        if (!lines.isEmpty() && checks.stream().allMatch(Readme::hasPassed)) {
            page.paragraph("**All together.** %s From the output of that run:", mine(report.lab().moment()));
            printed(lines);
        }
    }

    private void tasks(SolutionUse origin) {
        var tasks = origin.tasks();
        if (tasks.isEmpty()) {
            return;
        }
        page.paragraph("### The tasks");
        page.paragraph("A task is one method. It is solved if the course didn't fill it in and it passes its own tests, in "
            + "which the course's answers stand in for other open or failing tasks.");
        page.line("| Lab | Method | State |\n|---|---|---|");
        tasks.forEach(task -> page.line("| %s | `%s` | %s |".formatted(task.lab(), task.method(),
            stateOf(task) + (origin.isAsInBook(task) ? ", with the code that the book prints" : ""))));
        page.line("");
    }

    private static String stateOf(TaskResult task) {
        var remark = task.remark().isEmpty() ? "" : " (" + escaped(task.remark()) + ")";
        return switch (task.state()) {
            case SOLVED -> ALL_PASSED + "solved" + remark;
            case FILLED_IN_BY_US -> "filled in by the course" + remark;
            case FAILING -> task.state().inWords();
            case OPEN, NOT_TESTED, NOT_FOUND -> task.state().inWords() + remark;
        };
    }

    private void howToRun(String lab) {
        page.paragraph("### Build and run it");
        page.paragraph("You need JDK 25 or newer and Maven 3.10 or newer.");
        page.paragraph("```\nmvn -q package\njava -jar target/my-broker.jar config/one.properties\n```");
        page.paragraph("That file sets the address that clients connect to.%s", lab.compareTo("36") < 0 ? ""
            : " For a cluster, start it three times, with `config/node-1.properties` and its two siblings."
                + " The `deploy` folder has a Dockerfile and a manifest for three nodes on Kubernetes.");
    }

    private void printed(List<String> output) {
        var lines = privacy.publicLines(output);
        if (!lines.isEmpty()) {
            var shown = String.join("\n", lines.subList(0, Math.min(MOST_LINES, lines.size())));
            var wrapped = LONG_LINE.matcher(shown).replaceAll("$1\n  ");
            page.paragraph("````text\n%s%s\n````", wrapped.replaceAll("`{4,}", "```").stripTrailing(),
                lines.size() > MOST_LINES ? "\n... and " + (lines.size() - MOST_LINES) + " more lines" : "");
        }
    }

    /** Returns the result of a lab in a few words. An optional step counts only if it has passed. */
    static String result(LabReport report) {
        return count(report.checks().stream().filter(check -> !check.isReview())
            .filter(check -> check.isMoment() || report.lab().step(check.step()).kind() == LabFile.Kind.core
                || report.isGreen(check.step())).toList());
    }

    private static String count(List<CheckResult> checks) {
        var passed = checks.stream().filter(Readme::hasPassed).count();
        var notJudged = checks.stream().filter(check -> check.wasSkipped() || check.isDoubtful()).count();
        if (checks.stream().allMatch(check -> check.status() == Status.NOT_RUN)) {
            return "not run";
        }
        if (passed == 0 && checks.stream().anyMatch(check -> check.status() == Status.TODO)) {
            return "not written yet";
        }
        return "%s%d of %d passed%s".formatted(passed == checks.size() ? ALL_PASSED : "", passed, checks.size(),
            notJudged == 0 ? "" : ", " + notJudged + " not judged");
    }

    /** A check that cannot run on this system blocks nobody, but it proves nothing. */
    private static boolean hasPassed(CheckResult check) {
        return check.passed() && !check.wasSkipped();
    }
}

package brokerfromscratch.lab.learner;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.LabFile;
import brokerfromscratch.lab.marks.OwnBrokerSource;
import java.io.IOException;
import java.util.List;

/** What the learner's commands do differently in labs 31 to 38, where one project has only the learner's code. */
record OwnBrokerLab(CourseLab lab, LearnerContext context) {
    /** Fills the empty project with our code of the lab before. It never replaces a line of the learner's. */
    void beginWithOurs() throws IOException {
        var before = OwnBrokerSource.before(lab);
        if (!isEmpty()) {
            throw new LabException("your project has code of your own, which stays as it is. To begin with ours, first run "
                + LearnerContext.type("reset", lab.lab()) + ": it saves your files, and shows where");
        }
        new StarterFiles(lab, before.files()).write(List.copyOf(before.files().keySet()));
        context.terminal().say("Your project has our code as it is before this lab. From here on, it is yours.");
        context.terminal().say("");
    }

    /** Says how to begin without the evenings before, if the learner has not done them. */
    void offerOurs() {
        if (isEmpty() && !OwnBrokerSource.before(lab).equals(OwnBrokerSource.EMPTY)) {
            context.terminal().say("%nYour project is empty, and this lab continues the ones before it. Begin with %s,",
                LearnerContext.type("start", OwnBrokerSource.FIRST_LAB));
            context.terminal().say("or take our code of those: %s", LearnerContext.type("start", lab.lab(), "--ours"));
        }
    }

    private boolean isEmpty() {
        var files = StarterFiles.of(lab);
        return files.changed().stream().allMatch(files::isMissing);
    }

    /** Shows our files of a step as they are after this lab, and says where the others are. */
    void showSolution(LabFile.Step step) throws IOException {
        var ours = OwnBrokerSource.after(lab);
        var folder = ours.writeTo(lab.home().resolve("target/ours-after-" + lab.lab()));
        for (var name : step.file().split(", ")) {
            context.terminal().say("%n%s", name);
            context.terminal().say("%s", ours.files().get(lab.packageName() + "/" + name)
                .replaceAll("(?m)^(package|import) .*\\n+", "").stripTrailing());
        }
        context.terminal().say("%nThis is one design of many. All our files after this lab: %s",
            context.repository().show(folder));
    }
}

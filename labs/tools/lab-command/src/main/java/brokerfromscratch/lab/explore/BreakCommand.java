package brokerfromscratch.lab.explore;

import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.WrongUse;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.LabProgram;
import brokerfromscratch.lab.course.Progress;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Runs the failure at the beginning of a chapter: a program on the finished layer, into which a mistake was put. */
@Command(name = "break", description = {
    "Shows the failure that opens a chapter. It runs the finished layer with one bug added.",
    "The output is always the same. Your files aren't changed.",
    "In labs 31 to 38, it runs our broker from before that lab; ports and ids vary.",
    "Chapter 19 has several failures: ./lab break 19 lists them. They run on three brokers, so their numbers vary."})
public final class BreakCommand implements Callable<Integer> {
    @Parameters(index = "0", arity = "0..1", paramLabel = "NN",
        description = "The lab, for example 02 (default: the current one).")
    private String typed;

    @Parameters(index = "1", arity = "0..1", paramLabel = "FAILURE",
        description = "One of chapter 19's failures, for example acks. Omit it to list them.")
    private String failure;

    @Override
    public Integer call() throws Exception {
        var repository = Repository.ofThisCommand();
        var course = Course.of(repository);
        var lab = course.labOrCurrent(typed, Progress.of(repository));
        if (lab.isChapterOnly()) {
            return LabProgram.compile(repository, "break-" + lab.lab(), lab.programs())
                .run(lab.packageName() + "." + CourseLab.OF_CHAPTER, failure == null ? List.of() : List.of(failure));
        }
        if (failure != null) {
            throw new WrongUse("only chapter 19 has several failures");
        }
        return lab.showFailure(Terminal.ofThisProcess());
    }
}

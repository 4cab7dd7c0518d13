package brokerfromscratch.lab.learner;

import brokerfromscratch.lab.course.LearnerContext;
import java.io.IOException;
import java.util.concurrent.Callable;

/** A command that knows the course, the learner's progress and the terminal. */
abstract class LearnerCommand implements Callable<Integer> {

    @Override
    public final Integer call() throws IOException, InterruptedException {
        return at(LearnerContext.ofThisCommand());
    }

    /** Returns the exit code. */
    abstract int at(LearnerContext context) throws IOException, InterruptedException;
}

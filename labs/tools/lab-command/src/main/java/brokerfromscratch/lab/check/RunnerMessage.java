package brokerfromscratch.lab.check;

import java.io.Serializable;
import java.util.List;

/** A message from the process of the learner's code. */
public interface RunnerMessage extends Serializable {
    /** The process has started and waits for a request. */
    record Ready() implements RunnerMessage {}

    /** No check can run. */
    record Stopped(Problem problem) implements RunnerMessage {}

    /** Everything is compiled. These are the checks, in order. */
    record Planned(List<CheckResult> checks) implements RunnerMessage {}

    /** @param name {@code Class.method} */
    record Started(String name) implements RunnerMessage {}

    record Ended(CheckResult check) implements RunnerMessage {}

    /**
     * @param complete false if another process must run the remaining checks
     * @param reusable false if another process must run the next job
     */
    record Over(boolean complete, boolean reusable) implements RunnerMessage {}
}

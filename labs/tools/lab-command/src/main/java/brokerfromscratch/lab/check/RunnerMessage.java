package brokerfromscratch.lab.check;

import java.io.Serializable;
import java.util.List;

/** A message from the process of the learner's code. */
sealed interface RunnerMessage extends Serializable {
    /** The process has started and waits for a request. */
    record Ready() implements RunnerMessage {}

    /** No check can run. */
    record Stopped(Problem problem) implements RunnerMessage {}

    /** Everything is compiled. These are the checks, in order. */
    record Planned(List<CheckResult> checks) implements RunnerMessage {}

    /** @param name {@code Class.method} */
    record Started(String name) implements RunnerMessage {}

    record Ended(CheckResult check) implements RunnerMessage {}

    /** The quick tests that exist, in order. */
    record Found(List<QuickTest> tests) implements RunnerMessage {}

    /** Output of a quick test. It is sent immediately, because the learner's code may halt the process next. */
    record Printed(byte[] bytes) implements RunnerMessage {}

    /** @param reusable false if another process must run the remaining tests */
    record Tested(QuickTest.Result result, boolean reusable) implements RunnerMessage {}

    /** @param reusable false if another process must run the remaining checks */
    record Over(boolean reusable) implements RunnerMessage {}
}

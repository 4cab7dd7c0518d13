package brokerfromscratch.lab.rules;

import brokerfromscratch.lab.check.RunnerMessage;
import brokerfromscratch.lab.check.UnrepeatableCode.Place;
import java.util.List;

/** The messages that only the process of the quick tests sends. */
interface RulesMessage extends RunnerMessage {
    /** @param staticFields those that can carry a value from one test to the next */
    record Compiled(List<Place> staticFields) implements RulesMessage {}

    /** The quick tests that exist, in order. */
    record Found(List<QuickTest> tests) implements RulesMessage {}

    /**
     * Output of a quick test. It is sent immediately, because the learner's code may halt the process next.
     *
     * @param isCut true if there is more of it, which isn't sent
     */
    record Printed(byte[] bytes, boolean isLogLine, boolean isCut) implements RulesMessage {}

    /** @param reusable false if another process must run the remaining tests */
    record Tested(QuickTest.Result result, boolean reusable) implements RulesMessage {}
}

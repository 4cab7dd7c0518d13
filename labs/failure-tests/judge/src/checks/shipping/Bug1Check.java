package shipping;

import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.trial.TrialTime;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@Step(1)
@DisplayName("Step 1: A deployment kills the other monitors")
@ExtendWith(TrialTime.class)
class Bug1Check {
    @Test
    @DisplayName("your test fails for Monitor1's bug, and passes for every correct monitor")
    @Must("test-1")
    void test() {
        Monitors.judgeTest(Version.ONE);
    }

    @Test
    @DisplayName("your Monitor1 keeps running, and loses nothing")
    @Must("fix-1")
    void fix() throws Throwable {
        Monitors.judgeFix(Version.ONE, Monitor1.class);
    }
}

package shipping;

import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.trial.TrialTime;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@Step(1)
@DisplayName("Step 1: The application is up, but reads nothing")
@ExtendWith(TrialTime.class)
class Bug1Check {
    @Test
    @DisplayName("your test fails for Listener1's bug, and passes for every correct listener")
    @Must("test-1")
    void test() {
        Monitors.judgeTest(Version.ONE);
    }

    @Test
    @DisplayName("your Listener1 keeps listening")
    @Must("fix-1")
    void fix() throws Throwable {
        Monitors.judgeFix(Version.ONE, Listener1.class);
    }
}

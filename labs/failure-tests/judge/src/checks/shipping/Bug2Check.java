package shipping;

import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.trial.TrialTime;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@Step(2)
@DisplayName("Step 2: A bad reading is nowhere to be found")
@ExtendWith(TrialTime.class)
class Bug2Check {
    @Test
    @DisplayName("your test fails for Monitor2's bug, and passes for every correct monitor")
    @Must("test-2")
    void test() {
        Monitors.judgeTest(Version.TWO);
    }

    @Test
    @DisplayName("your Monitor2 loses no bad reading")
    @Must("fix-2")
    void fix() throws Throwable {
        Monitors.judgeFix(Version.TWO, Monitor2.class);
    }
}

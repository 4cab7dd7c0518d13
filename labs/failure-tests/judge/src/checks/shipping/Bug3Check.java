package shipping;

import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.trial.TrialTime;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@Step(3)
@DisplayName("Step 3: Good readings are skipped")
@ExtendWith(TrialTime.class)
class Bug3Check {
    @Test
    @DisplayName("your test fails for Monitor3's bug, and passes for every correct monitor")
    @Must("test-3")
    void test() {
        Monitors.judgeTest(Version.THREE);
    }

    @Test
    @DisplayName("your Monitor3 skips no reading")
    @Must("fix-3")
    void fix() throws Throwable {
        Monitors.judgeFix(Version.THREE, Monitor3.class);
    }
}

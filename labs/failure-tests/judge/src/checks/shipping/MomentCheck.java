package shipping;

import brokerfromscratch.testkit.check.Moment;
import brokerfromscratch.testkit.trial.FixJudge;
import brokerfromscratch.testkit.trial.Situation;
import brokerfromscratch.testkit.trial.TrialTime;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@Moment
@DisplayName("The moment: three deployments")
@ExtendWith(TrialTime.class)
class MomentCheck {
    @Test
    @DisplayName("your three monitors take turns, and lose nothing")
    void deployments() throws Exception {
        var situation = Situation.deployments(Monitors.YOURS, "OffsetCommit", "REBALANCE_IN_PROGRESS");
        FixJudge.play(situation, Monitors.YOURS.getFirst());
    }
}

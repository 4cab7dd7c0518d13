package shipping;

import brokerfromscratch.testkit.check.Moment;
import brokerfromscratch.testkit.trial.FixJudge;
import brokerfromscratch.testkit.trial.Situation;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Moment
@DisplayName("The moment: three deployments")
class MomentCheck {
    @Test
    @DisplayName("your three monitors take turns, and lose nothing")
    void deployments() throws Exception {
        var situation = Situation.deployments(Monitors.YOURS, "OffsetCommit", "REBALANCE_IN_PROGRESS");
        FixJudge.play(situation, Monitors.YOURS.getFirst());
    }
}

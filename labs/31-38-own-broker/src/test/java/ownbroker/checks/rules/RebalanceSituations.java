package ownbroker.checks.rules;

import java.io.IOException;

/** {@link GroupPlay} has the rule, because the other tasks of a group need it, too. */
final class RebalanceSituations extends GroupPlay {
    RebalanceSituations(Scenario test) {
        super(test, "rebalance");
    }

    void rebalance() throws IOException {
        generate(300, () -> {
            begin(dice.size(0, 5));
            for (int left = dice.size(2, 24); left > 0; left--) {
                if (dice.laterOneIn(8)) {
                    passSomeTime();
                }
                anyEvent();
            }
        });
    }

    /** Even if a member's time is up, it stays until a tick removes it. */
    private void passSomeTime() {
        var seconds = dice.oneOf(1, 50, 400);
        tell("%d s pass.", seconds);
        sandbox.pass(seconds * 1_000L);
    }
}

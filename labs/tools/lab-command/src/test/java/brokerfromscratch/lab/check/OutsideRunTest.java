package brokerfromscratch.lab.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("An earlier lab of the small broker")
class OutsideRunTest {
    @Test
    @DisplayName("is called still green once, after its last check, and not if one of them has failed")
    void stillGreen() {
        var planned = List.of(check("31", false), check("31", true), check("32", false), check("32", true));
        var checks = new ArrayList<>(planned);
        var told = new ArrayList<String>();
        var listener = new JobListener() {
            @Override
            public void isStillGreen(String earlierLab) {
                told.add(earlierLab);
            }
        };
        var run = OutsideRun.complete();

        for (int i = 0; i < planned.size(); i++) {
            checks.set(i, planned.get(i).ended(i == 0 ? Status.FAILED : Status.PASSED, ""));
            run.ended(checks.get(i), new LabReport(null, run, null, checks, 1), listener);
        }

        assertThat(told).containsExactly("32");
    }

    private static CheckResult check(String lab, boolean isMoment) {
        return CheckResult.planned("Lab" + lab + "Check", "works", "works", "", false, isMoment ? 0 : 1, isMoment).fromLab(lab);
    }
}

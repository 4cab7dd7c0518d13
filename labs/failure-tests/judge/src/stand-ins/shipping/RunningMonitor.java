package shipping;

import brokerfromscratch.testkit.trial.JudgedMonitor;
import minibroker.testing.TestCluster;

/** Stands in for the given class while {@code lab} judges a test, in both editions. */
final class RunningMonitor extends JudgedMonitor {
    RunningMonitor(Version version, TestCluster cluster) {
        super(version);
    }
}

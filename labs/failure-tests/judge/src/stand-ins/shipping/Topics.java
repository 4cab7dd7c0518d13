package shipping;

import brokerfromscratch.testkit.trial.JudgedTopics;
import java.util.concurrent.ExecutionException;
import minibroker.testing.TestCluster;

/** Stands in for the given class while {@code lab} judges a test, in both editions. */
final class Topics extends JudgedTopics {
    private Topics() throws ExecutionException, InterruptedException {}

    static Topics empty(TestCluster cluster) throws ExecutionException, InterruptedException {
        return new Topics();
    }
}

package minibroker.testing;

import brokerfromscratch.testkit.trial.TrialExtension;

/** Stands in for the extension behind {@link WithCluster} while {@code lab} judges a test. */
final class ClusterExtension extends TrialExtension {}

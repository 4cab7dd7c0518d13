package brokerfromscratch.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("An author's own ClusterFactory, which has only the method start")
class ClusterFactoryTest {
    /** The test resources name it in META-INF/services. */
    public static final class OwnFactory implements ClusterFactory {
        @Override
        public Cluster start(Map<String, String> settings) {
            return InJvmCluster.start(settings);
        }
    }

    @Test
    @DisplayName("starts the clusters of the kind TESTCONTAINERS")
    void starts() {
        try (var cluster = ClusterKind.TESTCONTAINERS.start(Map.of())) {
            assertThat(cluster).isInstanceOf(InJvmCluster.class);
        }
    }

    @Test
    @DisplayName("is named in the error if a check needs a plan")
    void hasNoPlan() {
        assertThatThrownBy(ClusterKind.TESTCONTAINERS::plan).hasMessageContaining("OwnFactory does not implement plan()");
    }
}

package brokerfromscratch.checks;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.ClusterTest;
import brokerfromscratch.testkit.PublicProtocol;
import java.util.Set;
import org.apache.kafka.clients.admin.ListConfigResourcesOptions;
import org.apache.kafka.common.config.ConfigResource.Type;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@PublicProtocol
@ClusterTest
@DisplayName("A web console learns from a single broker")
class ConsoleRequestsCheck {
    @Test
    @DisplayName("that the cluster has the metadata version of Kafka 4.4")
    void version(Clients clients) throws Exception {
        var features = clients.admin().describeFeatures().featureMetadata().get();

        assertThat(features.finalizedFeatures().get("metadata.version").maxVersionLevel()).isEqualTo((short) 33);
    }

    @Test
    @DisplayName("which topics and brokers have settings")
    void resources(Clients clients) throws Exception {
        clients.createTopic("listed", 1);
        var admin = clients.admin();
        var options = new ListConfigResourcesOptions();

        assertThat(admin.listConfigResources(Set.of(), options).all().get())
                .contains(new ConfigResource(Type.TOPIC, "listed"), new ConfigResource(Type.BROKER, "1"));
        assertThat(admin.listConfigResources(Set.of(Type.BROKER), options).all().get())
                .containsExactly(new ConfigResource(Type.BROKER, "1"));
    }

    @Test
    @DisplayName("that it leads a quorum of one, whose log grows with each change")
    void quorum(Clients clients) throws Exception {
        var admin = clients.admin();
        var before = admin.describeMetadataQuorum().quorumInfo().get();

        clients.createTopic("changed", 1);

        assertThat(before.leaderId()).isEqualTo(1);
        assertThat(before.voters()).extracting("replicaId").containsExactly(1);
        assertThat(admin.describeMetadataQuorum().quorumInfo().get().highWatermark()).isGreaterThan(before.highWatermark());
    }
}

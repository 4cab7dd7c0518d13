package kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("Namespaces in the manifest of lab 26")
class NamespacesCheck {
    private static final String FINISHED = Manifest.finished().text().replace("\r", "");
    private static final String IN_FLEET = FINISHED.replace("\nmetadata:\n", "\nmetadata:\n  namespace: fleet\n");

    @ParameterizedTest
    @DisplayName("a pod has a short name, and longer ones with its namespace")
    @ValueSource(strings = {"", ".fleet", ".fleet.svc", ".fleet.svc.cluster.local", ".fleet.svc.cluster.local."})
    void names(String ending) {
        assertThat(new Dns(new Manifest(IN_FLEET)).podAt("mini-broker-2.mini-broker" + ending)).hasValue(2);
    }

    @ParameterizedTest
    @DisplayName("any other name leads nowhere, and the reason names the namespace")
    @CsvSource(delimiter = '|', textBlock = """
        .default.svc         | the name is in the namespace default. The pods are in the namespace fleet.
        .svc.cluster.local   | the name has no namespace after the service. The pods are in the namespace fleet.
        .fleet.cluster.local | after the namespace fleet, a name can only continue with .svc or .svc.cluster.local.
        """)
    void otherNames(String ending, String reason) {
        var dns = new Dns(new Manifest(IN_FLEET));

        assertThat(dns.podAt("mini-broker-2.mini-broker" + ending)).isEmpty();
        assertThat(dns.namespaceProblem(2, "mini-broker-2.mini-broker" + ending)).contains(reason);
    }

    @Test
    @DisplayName("the downward API gives the namespace of the StatefulSet, which is default if it names none")
    void downwardApi() {
        var namespaces = Stream.of(IN_FLEET, FINISHED)
            .map(text -> new Manifest(text.replace("fieldPath: metadata.name\n", "fieldPath: metadata.namespace\n")))
            .map(manifest -> manifest.environment(0).get("POD_NAME"));

        assertThat(namespaces).containsExactly("fleet", "default");
    }

    @Test
    @DisplayName("pods get no name, no settings and no budget from another namespace")
    void apart() {
        var manifest = new Manifest(FINISHED.replace("StatefulSet\nmetadata:\n", "StatefulSet\nmetadata:\n  namespace: fleet\n"));
        var references = new References(manifest);

        assertThat(new Dns(manifest).podAt("mini-broker-0.mini-broker")).isEmpty();
        assertThat(manifest.environment(0)).doesNotContainKey("KAFKA_LOG_DIRS");
        assertThat(List.<Runnable>of(references::requireService, references::requireOfPod, references::requireBudget))
            .allSatisfy(check -> assertThatThrownBy(check::run)
                .hasMessageContaining("is in the namespace default, but the pods are in the namespace fleet"));
    }

    @Test
    @DisplayName("a real cluster gets only a manifest that works in a temporary namespace")
    void onCluster() {
        var withAddress = FINISHED.replace(".mini-broker:9092", ".mini-broker.default.svc:9092");

        assertThat(OnCluster.fitsAnyNamespace(new Manifest(FINISHED))).isTrue();
        assertThat(OnCluster.fitsAnyNamespace(new Manifest(IN_FLEET))).isFalse();
        assertThat(OnCluster.fitsAnyNamespace(new Manifest(withAddress))).isFalse();
    }
}

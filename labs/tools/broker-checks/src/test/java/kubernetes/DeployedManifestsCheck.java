package kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Lab 26 teaches a small version of {@code mini-broker/deploy/kubernetes}. This check fails if one of the two changes alone. */
@DisplayName("The manifests in mini-broker/deploy")
class DeployedManifestsCheck {
    private static final Path DEPLOYED = Path.of("../../../mini-broker/deploy/kubernetes/mini-broker.yaml");

    @BeforeEach
    void use() {
        System.setProperty(Manifest.OTHER_FILE, DEPLOYED.toString());
    }

    @AfterEach
    void useYours() {
        System.clearProperty(Manifest.OTHER_FILE);
    }

    @Test
    @Tag("long")
    @DisplayName("pass the checks of lab 26")
    void passTheLab() throws Exception {
        var identity = new IdentityCheck();
        identity.valid();
        identity.name();
        identity.id();
        identity.disk();
        identity.together();
        identity.voters();
        new AddressCheck().reach();
        var probes = new ProbesCheck();
        probes.valid();
        probes.patient();
        probes.ready();
        probes.hangs();
        probes.budget();
        probes.timeToLive();
        probes.timeToBeReady();
    }

    @Test
    @DisplayName("have the names, ports and probes of lab 26, but the probes ignore JVM options, and readiness asks for more")
    void agree() throws IOException {
        var expected = factsOf(Manifest.finished()).stream()
            .map(fact -> fact.replace("[java,", "[env, -i, /opt/java/bin/java,"))
            .map(fact -> fact.replace("readiness [env, -i,", "readiness [env, -i, PROBE_READY=true,"));

        assertThat(factsOf(Manifest.yours())).isEqualTo(expected.toList());
    }

    private static List<String> factsOf(Manifest manifest) {
        var container = manifest.container();
        return List.of(
            "pod " + manifest.podName(0) + " of service " + manifest.statefulSet().get("serviceName").text(),
            "config map " + manifest.object("ConfigMap").get("metadata", "name").text(),
            "container " + container.get("name").text() + " from " + container.get("image").text().replaceFirst(":.*", ""),
            "ports " + IntStream.of(9092, 9093).filter(port -> container.get("ports").items().stream()
                .anyMatch(item -> item.get("containerPort").number(0) == port)).boxed().toList(),
            "liveness " + words(container.get("livenessProbe")) + " readiness " + words(container.get("readinessProbe")),
            "data in " + container.get("volumeMounts").named("data").get("mountPath").text());
    }

    private static List<String> words(Value probe) {
        return probe.get("exec", "command").items().stream().map(Value::text).toList();
    }
}

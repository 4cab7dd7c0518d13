package kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.stream.IntStream;
import org.apache.kafka.common.utils.internals.AppInfoParser;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The small broker's deploy folder")
class OwnBrokerManifestCheck {
    private static final Path ROOT = Path.of("../../..");
    private static final Path PROJECT = ROOT.resolve("labs/31-38-own-broker");

    private Manifest manifest;
    private List<Integer> pods;

    @BeforeEach
    void read() throws IOException {
        manifest = new Manifest(text("deploy/my-broker.yaml"));
        var first = manifest.statefulSet().get("ordinals", "start").number(0);
        pods = IntStream.range(first, first + manifest.statefulSet().get("replicas").number(1)).boxed().toList();
    }

    @Test
    @DisplayName("gives each of three nodes the settings of lab 36, with its own id and address, and all pods as voters")
    void settings() {
        var voters = pods.stream().map(pod -> pod + "@" + manifest.podName(pod) + ":9093").toList();

        assertThat(pods).hasSize(3).allSatisfy(pod -> assertThat(settingsOf(pod))
            .containsOnlyKeys(parse(text("config/node-1.properties")).keySet())
            .containsEntry("node.id", pod.toString())
            .containsEntry("advertised.listeners", "PLAINTEXT://" + manifest.podName(pod) + ":9092")
            .containsEntry("controller.quorum.voters", String.join(",", voters)));
    }

    @Test
    @DisplayName("gives each pod a service of the same name, with a fixed address that works only inside the cluster")
    void services() {
        assertThat(pods).map(manifest::podName).allSatisfy(name -> {
            var service = manifest.object("Service", name).get("spec");
            assertThat(service.entries()).map(Value.Entry::key).doesNotContain("type", "clusterIP", "externalIPs");
            assertThat(service.get("selector", "statefulset.kubernetes.io/pod-name").text()).isEqualTo(name);
            assertThat(service.get("publishNotReadyAddresses").isTrue()).isTrue();
            assertThat(service.get("ports").items()).map(port -> port.get("port").number(0)).containsExactly(9092, 9093);
        });
    }

    @Test
    @DisplayName("keeps the data on a claimed volume, which a user other than root can write")
    void volume() throws IOException {
        var claim = manifest.statefulSet().get("volumeClaimTemplates").items().get(0);
        var mount = manifest.container().get("volumeMounts").named(claim.get("metadata", "name").text());
        var user = manifest.statefulSet().get("template", "spec", "securityContext");

        FieldValues.requireVolumes(manifest);
        assertThat(settingsOf(1).getProperty("log.dirs")).startsWith(Manifest.folderOf(mount));
        assertThat(user.get("runAsNonRoot").isTrue()).isTrue();
        assertThat(text("deploy/Dockerfile")).contains("USER " + user.get("runAsUser").text() + ":" + user.get("fsGroup").text());
    }

    @Test
    @DisplayName("keeps a majority during a drain, and counts a follower as ready")
    void majority() {
        new References(manifest).requireBudget();
        FieldValues.requireProbe(manifest.container(), "readinessProbe");

        assertThat(manifest.budget().get("spec", "minAvailable").number(0)).isEqualTo(pods.size() / 2 + 1);
        assertThat(manifest.container().get("readinessProbe", "tcpSocket", "port").number(0)).isEqualTo(9092);
    }

    @Test
    @DisplayName("runs the images that the book builds, with the Kafka tools that lab downloads")
    void images() throws IOException {
        var clients = new Manifest(text("deploy/clients/clients.yaml")).object("Pod").get("spec", "containers").named("clients");

        assertThat(Files.readString(ROOT.resolve("book/own-broker-on-kubernetes.adoc"))).contains(
            "-t " + manifest.container().get("image").text() + " -f deploy/Dockerfile",
            "-t " + clients.get("image").text() + " -f deploy/clients/Dockerfile");
        assertThat(text("deploy/clients/Dockerfile")).contains("COPY target/lab/kafka-" + AppInfoParser.getVersion() + " ");
    }

    private Properties settingsOf(int pod) throws IOException {
        return parse(manifest.environment(pod).get("SETTINGS"));
    }

    private static Properties parse(String text) throws IOException {
        var settings = new Properties();
        settings.load(new StringReader(text));
        return settings;
    }

    private static String text(String file) throws IOException {
        return Files.readString(PROJECT.resolve(file));
    }
}

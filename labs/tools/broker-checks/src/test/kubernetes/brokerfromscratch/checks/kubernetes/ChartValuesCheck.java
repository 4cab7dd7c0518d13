package brokerfromscratch.checks.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.rbac.ClusterRole;
import java.io.IOException;
import java.io.StringReader;
import java.util.Properties;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("kubernetes")
@DisplayName("Among the chart's values,")
class ChartValuesCheck {
    private Tool helm;

    @BeforeEach
    void givenHelm() throws IOException {
        helm = new Tool("helm").required("https://helm.sh says how to install it");
    }

    @ParameterizedTest
    @CsvSource({"0.25", "0.00001", "0", "-1", "1073741824", "9223372036854775807", "true", "false", "a=b#c"})
    @DisplayName("a setting reaches the broker unchanged, from a file and from --set:")
    void settings(String value) throws Exception {
        assertThat(fromFile(value)).isEqualTo(value);
        assertThat(settingIn(Chart.render(helm, "orders", "--set", "settings.min\\.insync\\.replicas=" + value)))
                .isEqualTo(value);
    }

    @Test
    @DisplayName("a text keeps its lines and backslashes, except for the escapes of a properties file")
    void texts() throws Exception {
        assertThat(fromFile("''")).isEmpty();
        assertThat(fromFile("|\n    first\n    second: line\n")).isEqualTo("first\nsecond: line");
        assertThat(fromFile("'^CN=(\\w+)\\.com\\'")).isEqualTo("^CN=(\\w+)\\.com\\");
        assertThat(fromFile("'\\\\w\\nb'")).isEqualTo("\\w\nb");
    }

    @Test
    @DisplayName("a number that Helm has rounded is rejected")
    void rounded() {
        assertThatThrownBy(() -> fromFile("9007199254740993")).hasMessageContaining("put it in quotes");
    }

    @ParameterizedTest
    @CsvSource({"broker, true", "broker:latest, true", "example.com:5000/broker, true", "broker:5, false", "a@sha256:1f, false"})
    @DisplayName("an image without a version is restarted by each upgrade:")
    void rebuiltImage(String image, boolean restarts) throws Exception {
        assertThat(podWith("image=" + image).getMetadata().getAnnotations().containsKey("mini-broker/revision"))
                .isEqualTo(restarts);
    }

    @Test
    @DisplayName("annotations, a priority class and the platform's choice of a user reach the pods")
    void pods() throws Exception {
        var pod = podWith("metrics.enabled=true,podAnnotations.prometheus\\.io/scrape=false,podAnnotations.team=7,"
                + "priorityClassName=high,platformChoosesUser=true");

        assertThat(pod.getMetadata().getAnnotations()).containsEntry("prometheus.io/scrape", "false").containsEntry("team", "7");
        assertThat(pod.getSpec().getPriorityClassName()).isEqualTo("high");
        assertThat(pod.getSpec().getSecurityContext()).extracting("runAsUser", "runAsGroup", "fsGroup").containsOnlyNulls();
    }

    @Test
    @DisplayName("rackLabel needs only the right to get a node, and gives the broker no token")
    void rack() throws Exception {
        assertThat(Chart.render(helm, "orders", "--set", "rackLabel=zone").the(ClusterRole.class).getRules())
                .map(rule -> rule.getVerbs() + " " + rule.getResources()).containsExactly("[get] [nodes]");
        assertThat(podWith("rackLabel=zone").getSpec().getContainers())
                .isEqualTo(podWith("rackLabel=").getSpec().getContainers());
    }

    @Test
    @DisplayName("outside.type makes services that also lead to a broker that is not ready")
    void notReady() throws Exception {
        assertThat(Chart.render(helm, "orders", "--set", "outside.type=NodePort").objects()).filteredOn(Service.class::isInstance)
                .extracting("spec.publishNotReadyAddresses").containsExactly(true, true, true, true);
    }

    @ParameterizedTest
    @CsvSource({"1.33.4-vendor.1, 55", "1.34.0-vendor.1, 35"})
    @DisplayName("readinessDelaySeconds delays the readiness probe, as does minReadySeconds where Kubernetes ignores it:")
    void pause(String version, Integer seconds) throws Exception {
        var pod = Chart.render(helm, "orders", "--kube-version", version).the(StatefulSet.class).getSpec().getTemplate();

        assertThat(pod.getSpec().getContainers().get(0).getReadinessProbe().getInitialDelaySeconds()).isEqualTo(seconds);
    }

    @Test
    @DisplayName("the defaults let only all nodes together found a cluster")
    void founding() throws Exception {
        assertThat(Chart.render(helm, "orders").the(ConfigMap.class).getData().get("server.properties"))
                .contains("controller.quorum.first.election.unanimous=true");
    }

    @Test
    @DisplayName("coordination=zookeeper adds three servers, with a budget and an anti-affinity of their own")
    void zooKeeper() throws Exception {
        var chart = Chart.render(helm, "orders", "--set", "coordination=zookeeper,antiAffinity=required,replicas=5");
        var servers = chart.all(StatefulSet.class).get(1).getSpec();
        var apart = servers.getTemplate().getSpec().getAffinity().getPodAntiAffinity();

        assertThat(servers.getReplicas()).isEqualTo(3);
        assertThat(apart.getRequiredDuringSchedulingIgnoredDuringExecution()).extracting("labelSelector")
                .containsExactly(servers.getSelector());
        assertThat(chart.all(PodDisruptionBudget.class)).extracting("spec.selector").doesNotHaveDuplicates()
                .containsExactly(chart.the(StatefulSet.class).getSpec().getSelector(), servers.getSelector());
    }

    @Test
    @DisplayName("zookeeper.connect reaches the brokers, and starts no server")
    void ensemble() throws Exception {
        var chart = Chart.render(helm, "orders", "--set", "coordination=zookeeper,zookeeper.connect=a:2181\\,b:2181/orders");

        assertThat(chart.the(ConfigMap.class).getData().get("server.properties")).contains("connect=a:2181,b:2181/orders");
        assertThat(chart.all(StatefulSet.class)).hasSize(1);
    }

    private PodTemplateSpec podWith(String values) throws IOException {
        return Chart.render(helm, "orders", "--set", values).the(StatefulSet.class).getSpec().getTemplate();
    }

    /** Uses a setting for which the chart has a default, because 0 and false must override that, too. */
    private String fromFile(String yaml) throws IOException {
        var file = "settings:\n  min.insync.replicas: " + yaml;
        return settingIn(Chart.parse(helm.callWith(file, "template", "orders", Chart.PATH, "--values", "-")));
    }

    private static String settingIn(Chart chart) throws IOException {
        var properties = new Properties();
        properties.load(new StringReader(chart.the(ConfigMap.class).getData().get("server.properties")));
        return properties.getProperty("min.insync.replicas");
    }
}

package brokerfromscratch.checks.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;
import minibroker.BrokerConfig;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Renders the Helm chart with many values. No cluster is needed. */
@Tag("kubernetes")
@DisplayName("The Helm chart")
class ChartCheck {
    private static final String MANIFESTS = "mini-broker/deploy/kubernetes/mini-broker.yaml";
    private static final int LONGEST_NAME = 63;
    private static final int LONGEST_STATEFUL_SET = LONGEST_NAME - "-0123456789".length();       // the hash of a revision
    private static final Map<String, String> SECRET = Map.of("tls.crt", "a certificate", "tls.key", "a key",
            "ca.crt", "an authority", "admin-password", "first", "node-password", "second");

    private Tool helm;

    @BeforeEach
    void givenHelm() throws IOException {
        helm = new Tool("helm").required("https://helm.sh says how to install it");
    }

    @Test
    @DisplayName("has no remarks from helm lint, and the plain manifests are rendered from it")
    void manifests() throws Exception {
        helm.call("lint", "--strict", Chart.PATH);

        assertThat(Tool.ROOT.resolve(MANIFESTS))
                .as("%s is stale; run: helm template mini-broker %s --skip-tests --kube-version 1.34 > %1$s",
                        MANIFESTS, Chart.PATH)
                .usingCharset(UTF_8)
                .hasContent(helm.call("template", "mini-broker", Chart.PATH, "--skip-tests", "--kube-version", "1.34"));
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "",
        "--namespace team-a",
        "--set replicas=1",
        "--set replicas=5",
        "--set coordination=null,zookeeper=null",
        "--set coordination=zookeeper,outside.type=NodePort,networkPolicy.enabled=true,antiAffinity=required",
        "--set coordination=zookeeper,zookeeper.connect=zk:2181/orders,replicas=1",
        "--set settings.coordination=zookeeper,settings.zookeeper\\.connect=zk:2181",
        "--set settings=null,resources=null,podAnnotations=null",
        "--set metrics.enabled=true",
        "--set replicas=1,outside.type=NodePort",
        "--set security.secret=keys",
        "--set security.secret=keys,outside.type=NodePort,metrics.enabled=true",
        "--set security.secret=keys,security.certificateSecret=tls,outside.type=NodePort,replicas=1",
        "--set security.secret=keys,security.inside=PLAINTEXT,outside.type=NodePort,replicas=1",
        "--set storage.className=fast,storage.size=1Ti",
        "--set storage.more[0].name=b,storage.more[1].name=c",
        "--set outside.type=LoadBalancer,outside.host=broker-$(KAFKA_NODE_ID).example.com",
        "--set outside.type=NodePort,outside.firstNodePort=30000,outside.host=example.com",
        "--set image=registry.example.com:5000/team/broker:2,imagePullSecrets[0].name=secret,imagePullPolicy=Always",
        "--set antiAffinity=required,nodeSelector.disk=ssd,tolerations[0].operator=Exists,javaOptions=-Xmx2g",
        "--set settings.log\\.retention\\.hours=24,settings.log\\.segment\\.bytes=1073741824,settings.min\\.insync\\.replicas=1"
    })
    @DisplayName("makes valid objects, and a configuration that the broker accepts, with")
    void values(String options) throws Exception {
        var chart = Chart.render(helm, "orders", options.isEmpty() ? new String[0] : options.split(" "));

        var set = chart.the(StatefulSet.class);
        for (int index = 0; index < set.getSpec().getReplicas(); index++) {
            var config = configOf(set, index, chart.the(ConfigMap.class).getData().get("server.properties"));
            assertThat(config.nodeId()).isEqualTo(index);
            assertThat(config.warning()).isEmpty();
            assertThat(config.quorum().isPresent())
                    .isEqualTo(set.getSpec().getReplicas() > 1 && !options.contains("=zookeeper"));
        }
    }

    @Test
    @DisplayName("mounts further volumes as further log.dirs, and leaves the first one as it is")
    void moreVolumes() throws Exception {
        var before = Chart.render(helm, "orders", "--set", "storage.className=fast").the(StatefulSet.class).getSpec();
        var chart = Chart.render(helm, "orders", "--set", "storage.className=fast,storage.more[0].name=b",
                "--set", "storage.more[1].name=c,storage.more[1].size=1Ti,storage.more[1].className=cheap");
        var set = chart.the(StatefulSet.class);

        assertThat(set.getSpec().getVolumeClaimTemplates()).startsWith(before.getVolumeClaimTemplates().get(0))
                .extracting(claim -> claim.getMetadata().getName() + " " + claim.getSpec().getStorageClassName() + " "
                        + claim.getSpec().getResources().getRequests().get("storage"))
                .containsExactly("data fast 10Gi", "data-b fast 10Gi", "data-c cheap 1Ti");
        assertThat(set.getSpec().getTemplate().getSpec().getContainers().get(0).getVolumeMounts())
                .filteredOn(mount -> mount.getName().startsWith("data")).extracting(mount -> mount.getMountPath())
                .isEqualTo(configOf(set, 0, chart.the(ConfigMap.class).getData().get("server.properties")).logDirs());
    }

    @Test
    @DisplayName("opens no port to the outside by default, and one for each node with NodePort")
    void outside() throws Exception {
        assertThat(nodePorts(Chart.render(helm, "orders"))).isEmpty();
        assertThat(nodePorts(Chart.render(helm, "orders", "--set", "outside.type=NodePort"))).containsExactly(31090, 31091, 31092);
    }

    @Test
    @DisplayName("warns of ports for clients outside, unless a secret protects them")
    void warning() throws Exception {
        assertThat(notes("outside.type=NodePort")).contains("WARNING", "security.secret");
        assertThat(notes("outside.type=NodePort,security.secret=keys")).contains("31092 with SASL_SSL").doesNotContain("WARNING");
        assertThat(notes("security.secret=keys,security.inside=PLAINTEXT")).contains("WARNING", "9092 or 9093");
    }

    private String notes(String values) throws IOException {
        var output = helm.call("install", "orders", Chart.PATH, "--dry-run=client", "--set", values);
        return output.substring(output.indexOf("NOTES:"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            outside.type=NodePort                                    |
            security.secret=keys,networkPolicy.enabled=false         |
            networkPolicy.enabled=true                               | 9092 9093 from 1; 9092 from 1
            security.secret=keys,metrics.enabled=true                | 9092 9093 from 1; 9092 from 1; 9404 from 1
            security.secret=keys,outside.type=NodePort               | 9092 9093 from 1; 9092 from 1; 9094 from all
            security.secret=keys,networkPolicy.clients[0].ipBlock.cidr=10.0.0.0/8,networkPolicy.clients[1].ipBlock.cidr=::/1 \
                                                                     | 9092 9093 from 1; 9092 from 2
            """)
    @DisplayName("has a network policy if it has a secret, and opens only the port for clients outside to all:")
    void networkPolicy(String values, String rules) throws Exception {
        assertThat(rulesOf(Chart.render(helm, "orders", "--set", values))).isEqualTo(rules == null ? "" : rules);
    }

    @Test
    @DisplayName("lets no client in if their list is empty, although an empty list in a policy means all")
    void noClients() throws Exception {
        var chart = Chart.render(helm, "orders", "--set", "security.secret=keys", "--set-json", "networkPolicy.clients=[]");

        assertThat(rulesOf(chart)).isEqualTo("9092 9093 from 1");
    }

    /** Returns the ports of each rule, and the number of its sources. */
    private static String rulesOf(Chart chart) {
        return chart.objects().stream().filter(NetworkPolicy.class::isInstance).map(NetworkPolicy.class::cast)
                .flatMap(policy -> policy.getSpec().getIngress().stream())
                .map(rule -> rule.getPorts().stream().map(port -> port.getPort().getIntVal() + " ").collect(Collectors.joining())
                        + "from " + (rule.getFrom().isEmpty() ? "all" : rule.getFrom().size()))
                .collect(Collectors.joining("; "));
    }

    private static List<Integer> nodePorts(Chart chart) {
        return chart.objects().stream().filter(Service.class::isInstance).map(Service.class::cast)
                .filter(service -> service.getSpec().getType() != null)                      // others have the type ClusterIP
                .flatMap(service -> service.getSpec().getPorts().stream()).map(ServicePort::getNodePort).toList();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            requests.cpu=1,                                     1Gi,    1Gi
            requests.memory=4Gi,                                4Gi,    4Gi
            limits.memory=512Mi,                                512Mi,  512Mi
            'requests.memory=1Gi,resources.limits.memory=2Gi',  1Gi,    2Gi
            """)
    @DisplayName("requests no more memory than its limit, which Kubernetes would reject, with")
    void memory(String value, String request, String limit) throws Exception {
        var set = Chart.render(helm, "orders", "--set", "resources." + value).the(StatefulSet.class);

        var resources = set.getSpec().getTemplate().getSpec().getContainers().get(0).getResources();
        assertThat(resources.getRequests()).containsEntry("memory", new Quantity(request));
        assertThat(resources.getLimits()).containsEntry("memory", new Quantity(limit));
    }

    @Test
    @DisplayName("restarts no pod only because the chart has a new version")
    void newVersion(@TempDir Path folder) throws Exception {
        helm.call("package", Chart.PATH, "--version", "9.9.9", "--destination", folder.toString());
        var next = Chart.parse(helm.call("template", "orders", folder.resolve("mini-broker-9.9.9.tgz").toString()));

        assertThat(next.the(StatefulSet.class).getMetadata().getLabels()).containsEntry("helm.sh/chart", "mini-broker-9.9.9");
        assertThat(next.the(StatefulSet.class).getSpec()).isEqualTo(Chart.render(helm, "orders").the(StatefulSet.class).getSpec());
    }

    @Test
    @DisplayName("would not pass with a field that Kubernetes does not know")
    void unknownFields() throws Exception {
        var manifests = helm.call("template", "orders", Chart.PATH);

        assertThatThrownBy(() -> Chart.parse(manifests.replace("periodSeconds", "periodSecond"))).hasMessageContaining("periodSecond");
    }

    private static BrokerConfig configOf(StatefulSet set, int index, String file) throws IOException {
        var properties = new Properties();
        properties.load(new StringReader(file));
        var all = new HashMap<String, String>();
        properties.stringPropertyNames().forEach(name -> all.put(name, properties.getProperty(name)));
        var fields = Map.of("metadata.name", set.getMetadata().getName() + "-" + index, "metadata.namespace", "team-a",
                "status.hostIP", "10.0.0.1", "metadata.labels['apps.kubernetes.io/pod-index']", String.valueOf(index));
        Pods.environment(set.getSpec().getTemplate().getSpec().getContainers().get(0), fields, SECRET).forEach((name, value) -> {
            if (name.startsWith("KAFKA_")) {
                all.put(name.substring("KAFKA_".length()).toLowerCase(Locale.ROOT).replace('_', '.'), value);
            }
        });
        return BrokerConfig.of(all);
    }

    @ParameterizedTest
    @ValueSource(strings = {"mini-broker", "a", "1st.team", "a-release-whose-name-is-as-long-as-helm-allows-it-53",
        "mini-broker-whose-release-name-is-as-long-as-it-gets", "x23456789012345678901234567890123456789-1234567890123"})
    @DisplayName("finds a valid name for every object, whatever the release is called:")
    void names(String release) throws Exception {
        for (var object : Chart.render(helm, release, "--set", "replicas=7,coordination=zookeeper").objects()) {
            assertThat(object.getMetadata().getName()).matches("[a-z]([-a-z0-9]*[a-z0-9])?")
                    .hasSizeLessThanOrEqualTo(object instanceof StatefulSet ? LONGEST_STATEFUL_SET : LONGEST_NAME);
        }
    }

    @Test
    @DisplayName("gives two releases different names, also where it has to shorten them")
    void twoReleases() throws Exception {
        var common = "a-release-whose-name-is-as-long-as-helm-allows-it-5";
        assertThat(nameOf(common + "3")).isNotEqualTo(nameOf(common + "4"));
        assertThat(nameOf("a.b")).isNotEqualTo(nameOf("a-b"));
    }

    private String nameOf(String release) throws IOException {
        HasMetadata set = Chart.render(helm, release).the(StatefulSet.class);
        return set.getMetadata().getName();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            replicas=2,                                     replicas
            replicas=0,                                     replicas
            replica=3,                                      replica
            outside.type=Ingress,                           outside
            outside.firstNodePort=31095,                    firstNodePort
            outside.type=LoadBalancer,                      each node needs a name of its own
            outside.host=http://example.com,                host
            storage.size=10,                                size
            storage.more[0].size=1Gi,                       name
            'storage.more[0].name=b,storage.more[1].name=b', two volumes have the name b
            settings.node\\.id=7,                            node.id is set by the chart itself
            security.certificateSecret=tls,                 no effect without security.secret
            security.inside=SSL,                            inside
            networkPolicy.clients[0].pod=x,                 clients
            'rackLabel=zone,settings.broker\\.rack=a',       broker.rack is set by rackLabel
            coordination=etcd,                              coordination
            zookeeper.connect=zk:2181,                      no effect without coordination=zookeeper
            'coordination=zookeeper,security.secret=keys',  security.secret needs coordination=raft
            image=,                                         image
            """)
    @DisplayName("rejects a wrong value with a message that names it:")
    void wrongValues(String value, String message) throws Exception {
        var result = helm.run("", "template", "orders", Chart.PATH, "--set", value);

        assertThat(result.exitCode()).isNotZero();
        assertThat(result.output()).contains(message);
    }
}

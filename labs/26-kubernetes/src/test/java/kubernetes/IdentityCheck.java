package kubernetes;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.check.Expect;
import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.Review;
import brokerfromscratch.testkit.check.Step;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Step(1)
@DisplayName("Step 1: Give each broker a name and a disk")
class IdentityCheck {
    private final Manifest manifest = Manifest.yours();

    @Test
    @DisplayName("the fields and volumes have none of the mistakes that this check knows")
    @Must("disk")
    void valid() {
        manifest.statefulSet().get("volumeClaimTemplates").items().forEach(IdentityCheck::requireComplete);
        FieldValues.requireVolumes(manifest);
        manifest.require("the service that names");
    }

    @Test
    @DisplayName("the headless service names the pods")
    @Must("name")
    void name() {
        manifest.require("the service that names");
        var service = manifest.service().get("metadata", "name").text();
        expect("serviceName", manifest.statefulSet().get("serviceName").text()).toBe(service,
            "Only with this name does DNS know mini-broker-0.mini-broker, so that the brokers find each other.");
        expect("clusterIP of the service", manifest.service().get("spec", "clusterIP").text()).toBe("None",
            "Only a headless service gives each pod a name in DNS.");
        new References(manifest).requireService();
    }

    @Test
    @DisplayName("each broker has the number of its pod as node id")
    @Must("id")
    void id() {
        manifest.require("KAFKA_NODE_ID");
        var ids = IntStream.range(0, Pods.COUNT).mapToObj(manifest::environment)
            .map(variables -> variables.getOrDefault("KAFKA_NODE_ID", "none")).toList();
        expect("KAFKA_NODE_ID in the three pods", ids)
            .ifSo(ids.contains("none"), "env has no variable of this name. The lab does not see one that a command sets.")
            .ifSo(ids.contains(""), "the variable has no value, or a pod has nothing at its fieldPath.")
            .ifSo(ids.get(0).contains("$("), "$(NAME) is replaced only if NAME is defined before, in the same list.")
            .ifSo(ids.get(0).matches("\\d+") && ids.get(0).equals(ids.get(1)),
                "the value is fixed. All pods are made from one template, so it is the same in all of them.")
            .toBe(List.of("0", "1", "2"), "A node id is a number. The label apps.kubernetes.io/pod-index has the pod's number.");
    }

    @Test
    @Tag("long")
    @DisplayName("records are still there after all pods were replaced")
    @Must("disk")
    void disk() throws Exception {
        manifest.require("volumeMounts", "volumeClaimTemplates");
        expect("readOnly of the disk", manifest.dataMount().get("readOnly").text()).toSatisfy(
            !manifest.dataMount().get("readOnly").isTrue(), "false", "The broker could not write a single record.");
        try (var pods = Pods.of(manifest, Manifest.finished(), Map.of()).startAll(); var clients = pods.clients()) {
            try (var earlier = pods.clients()) {          // an open client would ask for a lost topic, and so create it again
                Pods.createTopic(earlier, "readings");
                earlier.producer().send(new ProducerRecord<>("readings", "container-7", "-18.2")).get();
            }
            pods.replaceAll();
            var topics = clients.admin().listTopics().names().get();
            withCauses(expect("the topics after all pods were replaced", topics))
                .toSatisfy(topics.contains("readings"), "[readings]", "The broker writes to " + manifest.dataFolder() + ".");
            expect("the records in the topic readings after all pods were replaced", clients.read("readings", 1).size())
                .toBe(1, "One record was acknowledged before that.");
        }
    }

    private static void requireComplete(Value claim) {
        var why = "Without it, the API server rejects the claim, and no pod gets a disk.";
        expect("accessModes in volumeClaimTemplates", claim.get("spec", "accessModes").items().size()).toSatisfy(
            !claim.get("spec", "accessModes").items().isEmpty(), "at least 1", why);
        var size = claim.get("spec", "resources", "requests", "storage");
        expect("resources.requests.storage in volumeClaimTemplates", size.isMissing() ? "nothing" : size.text())
            .toSatisfy(!size.isMissing(), "a size, such as 10Gi", why);
        expect("the size of the disk", size.text()).toSatisfy(FieldValues.bytes(size) >= 1e9, "at least 1G",
            "One segment of a log can have 1 GiB. A size without a unit is in bytes.");
        var modes = claim.get("spec", "accessModes").items();
        modes.forEach(FieldValues::requireAccessMode);
        var names = modes.stream().map(Value::text).toList();
        expect("accessModes", names).toSatisfy(names.stream().anyMatch(mode -> mode.startsWith("ReadWrite")), "[ReadWriteOnce]",
            "The broker must write to its disk.");
    }

    private <T> Expect<T> withCauses(Expect<T> topics) {
        var mounts = manifest.container().get("volumeMounts").items();
        var isAbove = mounts.stream().anyMatch(mount -> manifest.dataFolder().startsWith(Manifest.folderOf(mount)));
        return topics
            .ifSo(mounts.isEmpty(), "volumeMounts has no element, so the broker writes into its container.")
            .ifSo(manifest.statefulSet().get("volumeClaimTemplates").items().isEmpty(),
                "volumeClaimTemplates has no element. Only such a volume stays when a pod is deleted; an emptyDir does not.")
            .ifSo(manifest.dataMount().isMissing() && isAbove, "mountPath is above " + Manifest.IMAGE_VOLUME
                + ". But the image has a volume of its own there, which is empty in each new pod.")
            .ifSo(manifest.dataMount().isMissing(), "no mountPath is the folder in KAFKA_LOG_DIRS.")
            .ifSo(!manifest.keepsData(), "the name in volumeMounts is not a name in volumeClaimTemplates.");
    }

    @Test
    @DisplayName("all brokers start at the same time")
    @Must("together")
    void together() {
        manifest.require("how they start");
        expect("podManagementPolicy", manifest.statefulSet().get("podManagementPolicy").text()).toBe("Parallel",
            "With the default, OrderedReady, mini-broker-1 is created when mini-broker-0 is ready. But that is ready when "
                + "it has found a second broker. Both wait forever.");
        expect("publishNotReadyAddresses", manifest.service().get("spec", "publishNotReadyAddresses").isTrue()).toBe(true,
            "Without it, DNS knows only pods that are ready. But a broker is ready only when it has found a second one.");
    }

    @Test
    @DisplayName("each broker gets its settings, and finds the other voters")
    @Must("together")
    void voters() {
        manifest.require("the service that names");
        new References(manifest).requireOfPod();
        expect("replicas", manifest.statefulSet().get("replicas").number(1)).toBe(Pods.COUNT,
            "Each of our brokers is a voter, and the settings name three voters.");
        var dns = new Dns(manifest);
        manifest.voters().forEach((pod, host) -> {
            var namespaceProblem = dns.namespaceProblem(pod, host);
            expect("voter " + pod + " in KAFKA_CONTROLLER_QUORUM_VOTERS", host)
                .ifSo(namespaceProblem.isPresent(), namespaceProblem.orElse(""))
                .toSatisfy(dns.isOnly(pod, host), "a name of the pod " + manifest.podName(pod),
                    "In DNS, a pod is called POD.SERVICE or POD.SERVICE.NAMESPACE.svc.");
        });
    }

    @Test
    @DisplayName("a disk belongs to one machine at a time")
    @Review
    void accessMode() {
        manifest.require("volumeClaimTemplates");
        manifest.statefulSet().get("volumeClaimTemplates").items().forEach(claim ->
            expect("accessModes", claim.get("spec", "accessModes").items().stream().map(Value::text).toList()).toSatisfy(
                claim.get("spec", "accessModes").items().stream().allMatch(mode -> mode.text().startsWith("ReadWriteOnce")),
                "[ReadWriteOnce]", "No other pod may write to the disk of a broker, so it needs no shared file system."));
    }
}

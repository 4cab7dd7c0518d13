package kubernetes;

import brokerfromscratch.brokers.machine.Checkout;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;

/**
 * {@code lab moment 26 --cluster}: applies the manifest to the cluster that kubectl points to, restarts all brokers there while
 * a producer writes, and deletes everything again. Each line that begins with $ is a command that you can type, too.
 */
final class OnCluster {
    private static final String NAMESPACE = "broker-from-scratch-lab-26";
    private static final String SET = "statefulset/mini-broker";

    private OnCluster() {}

    public static void main(String[] arguments) throws Exception {
        var manifest = Manifest.yours();
        for (int step = 1; step <= 3; step++) {
            if (manifest.isOpen(step)) {
                stop("step " + step + " is not green yet. On a real cluster, nobody completes your manifest.");
            }
        }
        if (!fitsAnyNamespace(manifest)) {
            stop("this command uses a namespace of its own, which it deletes afterwards, but your manifest names another one. "
                + "Remove metadata.namespace and any Namespace object. In an address, write POD.SERVICE, or take the namespace "
                + "from the pod's field metadata.namespace.");
        }
        requireCluster();
        requireMachines();
        var file = Files.writeString(Files.createTempFile("mini-broker-", ".yaml"), manifest.text());
        var problem = "";
        try {
            run("create", "namespace", NAMESPACE);
            run("apply", "--namespace", NAMESPACE, "--filename", file.toString());
            run("rollout", "status", SET, "--namespace", NAMESPACE, "--timeout=10m");
            restartWithProducer();
        } catch (IllegalStateException e) {
            kubectl(List.of("get", "pods,events", "--namespace", NAMESPACE), true);
            problem = e.getMessage()
                + " Is the current image mini-broker in your cluster? mini-broker/deploy says how to build it.";
        } finally {
            run("delete", "namespace", NAMESPACE);
            Files.delete(file);
        }
        if (!problem.isEmpty()) {
            stop(problem);
        }
    }

    /** False if an object or an address names a namespace. */
    static boolean fitsAnyNamespace(Manifest manifest) {
        var applied = manifest.appliedIn(NAMESPACE);
        var dns = new Dns(applied);
        return !applied.namesNamespace() && dns.isOnly(0, Pods.hostOf(Pods.addressOf(applied, 0)))
            && applied.voters().entrySet().stream().allMatch(voter -> dns.isOnly(voter.getKey(), voter.getValue()));
    }

    private static void restartWithProducer() throws IOException, InterruptedException {
        var witness = Checkout.root().resolve("mini-broker/deploy/kind/witness.yaml");
        run("apply", "--namespace", NAMESPACE, "--filename", witness.toString());
        run("wait", "pod/witness", "--namespace", NAMESPACE, "--for=condition=Ready", "--timeout=2m");
        run("rollout", "restart", SET, "--namespace", NAMESPACE);
        run("rollout", "status", SET, "--namespace", NAMESPACE, "--timeout=10m");
        run("exec", "witness", "--namespace", NAMESPACE, "--", "rm", "/tmp/writing");
        run("logs", "witness", "--namespace", NAMESPACE, "--follow");
        run("wait", "pod/witness", "--namespace", NAMESPACE, "--for=jsonpath={.status.phase}=Succeeded");
        System.out.println("All three brokers were restarted, and each acknowledged record is there.");
    }

    /** Otherwise a pod would be pending until the timeout. A machine that is cordoned or not ready has a taint, too. */
    private static void requireMachines() throws IOException, InterruptedException {
        var process = new ProcessBuilder("kubectl", "get", "nodes", "--request-timeout=10s", "--no-headers",
            "--output=custom-columns=TAINTS:.spec.taints[*].effect").redirectError(ProcessBuilder.Redirect.DISCARD).start();
        var usable = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).lines()
            .filter(taints -> !taints.matches(".*\\bNo(Schedule|Execute).*")).count();
        if (process.waitFor() == 0 && usable < Pods.COUNT) {                 // not every user may list the machines
            stop("each broker needs a machine of its own, but only " + usable + " of this cluster's machines accept pods. "
                + "mini-broker/deploy/kind/README.md shows how to get three.");
        }
    }

    private static void requireCluster() throws InterruptedException {
        try {
            if (kubectl(List.of("version", "--request-timeout=10s"), false) != 0) {
                stop("kubectl finds no cluster. Which one does `kubectl config current-context` name, and does it run?");
            }
        } catch (IOException e) {
            stop("there is no kubectl on the PATH. Without --cluster, this command needs none.");
        }
    }

    private static void stop(String why) {
        System.out.println("lab: " + why);
        Runtime.getRuntime().exit(1);
    }

    private static void run(String... words) throws IOException, InterruptedException {
        System.out.println("$ kubectl " + String.join(" ", words));
        if (kubectl(List.of(words), true) != 0) {
            throw new IllegalStateException("kubectl " + words[0] + " has failed.");
        }
    }

    /** Returns its exit code. */
    private static int kubectl(List<String> words, boolean isShown) throws IOException, InterruptedException {
        var command = new ArrayList<>(List.of("kubectl"));
        command.addAll(words);
        var builder = new ProcessBuilder(command);
        return (isShown ? builder.inheritIO() : builder.redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD))
            .start().waitFor();
    }
}

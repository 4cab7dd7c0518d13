package kubernetes;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * The names of the brokers, as a pod in their own namespace resolves them. A pod's complete name is
 * {@code POD.SERVICE.NAMESPACE.svc.cluster.local}. Each pod's resolver tries three endings, so three shorter names work, too.
 */
record Dns(Manifest manifest) {
    /** Returns the pod to which a host leads. The name of the service leads to any pod, and here always to the first. */
    OptionalInt podAt(String host) {
        return namesOf(service()).contains(host.toLowerCase(Locale.ROOT)) ? OptionalInt.of(0)
            : IntStream.range(0, Pods.COUNT).filter(pod -> isOnly(pod, host)).findFirst();
    }

    /** True if a host leads to this pod, and to no other. */
    boolean isOnly(int pod, String host) {
        return host.equals(Manifest.podIp(pod)) || namesOf(shortName(pod)).contains(host.toLowerCase(Locale.ROOT));
    }

    /** Returns why the host does not lead to this pod, if a namespace is the reason. */
    Optional<String> namespaceProblem(int pod, String host) {
        if (!manifest.isBesidePods(manifest.service())) {
            return Optional.of("the service is in the namespace %s, so it does not name the pods in the namespace %s."
                .formatted(manifest.namespaceOf(manifest.service()), manifest.namespace()));
        }
        var name = host.toLowerCase(Locale.ROOT);
        if (!name.startsWith(shortName(pod) + ".") || isOnly(pod, host)) {
            return Optional.empty();
        }
        var named = name.substring(shortName(pod).length() + 1).replaceFirst("\\..*", "");
        if (named.equals(manifest.namespace())) {
            return Optional.of("after the namespace " + named + ", a name can only continue with .svc or .svc.cluster.local.");
        }
        return Optional.of((List.of("", "svc", "cluster").contains(named) ? "the name has no namespace after the service."
            : "the name is in the namespace " + named + ".") + " The pods are in the namespace " + manifest.namespace() + ".");
    }

    private List<String> namesOf(String shortName) {
        var name = shortName + "." + manifest.namespace();
        return !manifest.isBesidePods(manifest.service()) ? List.of()
            : List.of(shortName, name, name + ".svc", name + ".svc.cluster.local", name + ".svc.cluster.local.");
    }

    private String shortName(int pod) {
        return manifest.podName(pod) + "." + service();
    }

    private String service() {
        return String.valueOf(manifest.service().get("metadata", "name").text());
    }
}

package brokerfromscratch.testkit;

import brokerfromscratch.brokers.BrokerCluster;
import brokerfromscratch.brokers.BrokerJar;
import brokerfromscratch.brokers.ClusterPlan;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A short name for {@link ClusterKind#PROCESS}: one mini-broker, with id 1, started as {@code lab run} does.
 *
 * <p>The system property {@code mini-broker.jar} names the jar; labs/tools/broker-checks sets it. Without it, the broker uses the class
 * path in {@code broker.classpath}, or else that of this JVM. So in a lab, in the IDE or with {@code lab check}, it uses the
 * learner's layer. The finished brokers beside a learner's use {@code finished.jar} instead.
 */
public final class ProcessCluster extends BrokerCluster {
    private ProcessCluster(ClusterPlan plan) {
        super(plan.start());
    }

    /** Starts one broker with these settings of server.properties. */
    public static ProcessCluster start(Map<String, String> settings) {
        return new ProcessCluster(ClusterKind.PROCESS.plan().with(settings));
    }

    /** Returns the id of the process in the operating system, for measurements. */
    public long pid() {
        return broker(1).pid();
    }

    /**
     * Returns the command line of a broker for its server.properties.
     *
     * @param finished whether it uses none of the learner's classes
     */
    static Function<Path, List<String>> command(boolean finished) {
        var named = System.getProperty("mini-broker.jar", finished ? System.getProperty("finished.jar") : null);
        if (named == null) {
            var own = System.getProperty("java.class.path");
            return BrokerJar.of(finished ? withoutLabs(own) : System.getProperty("broker.classpath", own));
        }
        var jar = Path.of(named).toAbsolutePath().normalize();
        if (!Files.exists(jar)) {
            throw new IllegalStateException("there is no " + jar + "; build it with: mvn package -pl mini-broker -am");
        }
        return BrokerJar.of(jar);
    }

    /** In the IDE, the learner's classes are in a folder of the lab, such as labs/07-groups/target/classes. */
    private static String withoutLabs(String classPath) {
        return Arrays.stream(classPath.split(File.pathSeparator)).filter(entry -> !entry.matches(".*[/\\\\]labs[/\\\\]\\d\\d-.*"))
            .collect(Collectors.joining(File.pathSeparator));
    }
}

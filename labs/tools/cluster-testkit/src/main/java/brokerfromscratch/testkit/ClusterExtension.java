package brokerfromscratch.testkit;

import brokerfromscratch.brokers.Broker;
import brokerfromscratch.brokers.BrokerCluster;
import brokerfromscratch.testkit.check.ProgramWatch;
import java.io.IOException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterClassTemplateInvocationCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.BeforeClassTemplateInvocationCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ClassTemplateInvocationContext;
import org.junit.jupiter.api.extension.ClassTemplateInvocationContextProvider;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;
import org.opentest4j.TestAbortedException;

/** Implements {@link ClusterTest}: starts a cluster for each run of a class, and creates clients for each test. */
public final class ClusterExtension implements ClassTemplateInvocationContextProvider {
    private static final Set<ClusterKind> THREE_BROKERS =
        Set.of(ClusterKind.THREE_IN_JVM, ClusterKind.THREE_PROCESSES, ClusterKind.WITH_TWO_FINISHED);

    @Override
    public boolean supportsClassTemplate(ExtensionContext context) {
        return AnnotationSupport.isAnnotated(context.getRequiredTestClass(), ClusterTest.class);
    }

    @Override
    public Stream<ClassTemplateInvocationContext> provideClassTemplateInvocationContexts(ExtensionContext context) {
        var annotation = AnnotationSupport.findAnnotation(context.getRequiredTestClass(), ClusterTest.class).orElseThrow();
        var settings = parse(annotation.settings());
        return kinds(annotation).map(kind -> new ClassOnCluster(kind, () -> start(kind, annotation, settings)));
    }

    /** Apache Kafka replaces three of our brokers with three of its own, if the class can't do with fewer. */
    private static Cluster start(ClusterKind kind, ClusterTest annotation, Map<String, String> settings) {
        var needsThree = Arrays.stream(annotation.on()).allMatch(THREE_BROKERS::contains);
        return kind == ClusterKind.APACHE && needsThree ? ThreeBrokerCluster.startApache(settings) : kind.start(settings);
    }

    private static Stream<ClusterKind> kinds(ClusterTest annotation) {
        var overruled = System.getProperty("cluster", "");
        return overruled.isEmpty() ? Arrays.stream(annotation.on()) : Stream.of(ClusterKind.valueOf(overruled));
    }

    private static Map<String, String> parse(String[] settings) {
        var byKey = new LinkedHashMap<String, String>();
        for (var setting : settings) {
            var equals = setting.indexOf('=');
            byKey.put(setting.substring(0, equals).trim(), setting.substring(equals + 1).trim());
        }
        return byKey;
    }

    private record ClassOnCluster(ClusterKind kind, Supplier<Cluster> start) implements ClassTemplateInvocationContext {
        @Override
        public String getDisplayName(int invocationIndex) {
            return "on " + kind;
        }

        @Override
        public List<Extension> getAdditionalExtensions() {
            return List.of(new ClusterLifecycle(start));
        }
    }

    /** Starts and closes the cluster for one run of a class, and the clients for each test. */
    private static final class ClusterLifecycle implements BeforeClassTemplateInvocationCallback,
            AfterClassTemplateInvocationCallback, BeforeEachCallback, ParameterResolver, AfterTestExecutionCallback,
            AfterEachCallback {
        private final Supplier<Cluster> start;
        private Cluster cluster;
        private Clients clients;            // null until a test asks for them

        ClusterLifecycle(Supplier<Cluster> start) {
            this.start = start;
        }

        @Override
        public void beforeClassTemplateInvocation(ExtensionContext context) {
            cluster = start.get();
        }

        @Override
        public void beforeEach(ExtensionContext context) {
            if (cluster instanceof BrokerCluster nodes) {
                ProgramWatch.watch(context, () -> nodes.brokers().stream().flatMap(each -> failureOf(each).stream()).findFirst());
            }
        }

        private Optional<AssertionError> failureOf(Broker broker) {
            var hasDied = broker.hasDied();
            try {
                var log = broker.lastWords(Integer.MAX_VALUE);
                return hasDied ? Optional.of(ProgramWatch.died("the broker", log)) : ProgramWatch.failedRequest(log);
            } catch (IOException e) {
                return hasDied ? Optional.of(new AssertionError("the broker has died, and its log cannot be read", e))
                    : Optional.empty();
            }
        }

        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            var type = parameter.getParameter().getType();
            return type == Cluster.class || type == Clients.class;
        }

        @Override
        public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.getParameter().getType() == Cluster.class ? cluster : clients();
        }

        private Clients clients() {
            if (clients == null) {
                clients = Clients.of(cluster);
            }
            return clients;
        }

        /** Prints the broker's output after a failed test. A broker in this JVM has already printed its own. */
        @Override
        public void afterTestExecution(ExtensionContext context) {
            var failure = context.getExecutionException().filter(thrown -> !(thrown instanceof TestAbortedException));
            if (failure.isPresent() && !cluster.lastWords().isEmpty()) {
                System.err.println(context.getDisplayName() + " failed. The broker's last output:\n" + cluster.lastWords());
            }
        }

        @Override
        public void afterEach(ExtensionContext context) {
            if (clients != null) {
                clients.close();
                clients = null;
            }
        }

        @Override
        public void afterClassTemplateInvocation(ExtensionContext context) {
            if (cluster != null) {
                cluster.close();
            }
        }
    }
}

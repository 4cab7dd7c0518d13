package minibroker.testing;

import java.lang.reflect.Modifier;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * The cluster of one test class. JUnit and Spring both find it by that class, and it starts for whichever of them asks first.
 * JUnit closes it: as a CloseableResource up to 5.12, and as an AutoCloseable since then.
 */
@SuppressWarnings("deprecation")
final class ClassCluster implements AutoCloseable, ExtensionContext.Store.CloseableResource {
    private static final Map<Class<?>, ClassCluster> OPEN = new ConcurrentHashMap<>();

    private final Class<?> owner;
    private final WithCluster wanted;
    private final List<Runnable> beforeClose = new CopyOnWriteArrayList<>();
    private final Set<String> topics = new HashSet<>();             // guarded by this, like the next one
    private int runningTests;
    private volatile TestCluster cluster;                           // null until it has started

    private ClassCluster(Class<?> owner) {
        this.owner = owner;
        this.wanted = AnnotationSupport.findAnnotation(owner, WithCluster.class).orElseThrow();
    }

    /** Returns the class whose cluster a test class uses: itself if it has the annotation, or else a class around it. */
    static Optional<Class<?>> ownerOf(Class<?> testClass) {
        if (hasAnnotation(testClass)) {
            return Optional.of(testClass);
        }
        var isInner = testClass.isMemberClass() && !Modifier.isStatic(testClass.getModifiers());
        return isInner ? ownerOf(testClass.getEnclosingClass()) : Optional.empty();
    }

    static boolean hasAnnotation(Class<?> testClass) {
        return AnnotationSupport.isAnnotated(testClass, WithCluster.class);
    }

    static ClassCluster of(Class<?> owner) {
        return OPEN.computeIfAbsent(owner, ClassCluster::new);
    }

    synchronized TestCluster cluster() {
        if (cluster == null) {
            cluster = Clusters.start(wanted.brokers(), wanted.port(), byName(wanted.settings()), wanted.image());
        }
        createTopics(name -> name.contains("${") ? null : name);
        return cluster;
    }

    /** Creates the topics that are still missing. {@code resolve} replaces placeholders, or returns null if it cannot. */
    synchronized void createTopics(UnaryOperator<String> resolve) {
        for (var name : Stream.of(wanted.topics()).map(resolve).filter(Objects::nonNull).toList()) {
            if (!topics.contains(name)) {
                cluster.createTopic(name, wanted.partitions());
                topics.add(name);
            }
        }
    }

    private static Map<String, String> byName(String[] lines) {
        var settings = new LinkedHashMap<String, String>();
        for (var line : lines) {
            var parts = line.split("=", 2);
            if (parts.length < 2 || parts[0].isBlank()) {
                throw new IllegalArgumentException("a setting has the form \"name=value\", not \"" + line + "\"");
            }
            settings.put(parts[0].strip(), parts[1].strip());
        }
        return settings;
    }

    synchronized void testBegins() {
        runningTests++;
    }

    /** If the methods of one class run in parallel, a fault may belong to one that still runs. */
    synchronized void testEnds() {
        if (--runningTests == 0) {
            cluster().repair();
        }
    }

    /** Lets a user of the cluster end first, so that it does not look for brokers that are gone. */
    void beforeClose(Runnable action) {
        beforeClose.add(action);
    }

    @Override
    public void close() {
        try {
            beforeClose.forEach(Runnable::run);
        } finally {
            OPEN.remove(owner, this);
            if (cluster != null) {
                cluster.close();
            }
        }
    }
}

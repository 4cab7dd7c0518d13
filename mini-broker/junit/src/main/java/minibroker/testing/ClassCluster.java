package minibroker.testing;

import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * The cluster of one test class, or of all that share it. JUnit and Spring both find it by its {@link Key}, and it starts for
 * whichever of them asks first. JUnit closes it: as a CloseableResource up to 5.12, and as an AutoCloseable since then.
 */
@SuppressWarnings("deprecation")
final class ClassCluster implements AutoCloseable, ExtensionContext.Store.CloseableResource {
    private static final Map<Key, ClassCluster> OPEN = new ConcurrentHashMap<>();

    /** @param owner null if the cluster is shared, so that classes with equal annotations have equal keys */
    record Key(WithCluster wanted, Class<?> owner) {
        static Key of(Class<?> owner) {
            var wanted = AnnotationSupport.findAnnotation(owner, WithCluster.class).orElseThrow();
            return new Key(wanted, wanted.shared() ? null : owner);
        }
    }

    private final Key key;
    private final WithCluster wanted;
    private final List<Runnable> beforeClose = new CopyOnWriteArrayList<>();
    private final Set<String> topics = new HashSet<>();             // guarded by this, like the next three
    private final List<String> unresolvedTopics;
    private Consumer<String> transcript;                            // null unless it is asked for
    private int runningTests;
    private volatile TestCluster cluster;                           // null until it has started

    private ClassCluster(Key key) {
        this.key = key;
        this.wanted = key.wanted();
        this.unresolvedTopics = new ArrayList<>(Stream.of(wanted.topics()).filter(Clusters::hasPlaceholder).toList());
    }

    /** Returns the class whose cluster a test class uses: itself if it has the annotation, or else a class around it. */
    static Optional<Class<?>> ownerOf(Class<?> testClass) {
        return withEnclosing(testClass).filter(ClassCluster::hasAnnotation).findFirst();
    }

    /** Returns a test class, and those in which it is {@code @Nested}. */
    static Stream<Class<?>> withEnclosing(Class<?> testClass) {
        var isInner = testClass.isMemberClass() && !Modifier.isStatic(testClass.getModifiers());
        return Stream.concat(Stream.of(testClass), isInner ? withEnclosing(testClass.getEnclosingClass()) : Stream.empty());
    }

    static boolean hasAnnotation(Class<?> testClass) {
        return AnnotationSupport.isAnnotated(testClass, WithCluster.class);
    }

    static ClassCluster of(Key key) {
        return OPEN.computeIfAbsent(key, ClassCluster::new);
    }

    static boolean isShared(Object cluster) {
        return OPEN.values().stream().anyMatch(each -> each.wanted.shared() && each.cluster == cluster);
    }

    /** Returns true if it cannot start before somebody has resolved a placeholder. */
    boolean needsResolver() {
        return cluster == null
            && Stream.of(wanted.settings(), wanted.users(), wanted.acls()).flatMap(Stream::of).anyMatch(Clusters::hasPlaceholder);
    }

    /** Returns the cluster, which may still lack the topics whose names are placeholders. */
    synchronized TestCluster cluster() {
        start(Clusters::withoutPlaceholder);
        Stream.of(wanted.topics()).filter(name -> !Clusters.hasPlaceholder(name)).forEach(this::createOnce);
        return cluster;
    }

    /** Returns the cluster with all its topics. {@code resolve} replaces the placeholders in a text, or throws. */
    synchronized TestCluster cluster(UnaryOperator<String> resolve) {
        start(resolve);
        Stream.of(wanted.topics()).map(resolve).forEach(this::createOnce);
        unresolvedTopics.clear();
        return cluster;
    }

    private void start(UnaryOperator<String> resolve) {
        if (cluster == null) {
            cluster = Clusters.startWithoutTopics(wanted, resolve);
            if (wanted.trace() || Boolean.getBoolean("minibroker.trace")) {
                transcript = BrokerLoader.call("faults.Transcript", "of", null, cluster);
            }
        }
    }

    private void createOnce(String topic) {
        if (!topics.contains(topic)) {
            cluster.createTopic(topic, wanted.partitions());
            topics.add(topic);
        }
    }

    synchronized void testBegins(String name) {
        unresolvedTopics.forEach(Clusters::withoutPlaceholder);
        cluster.beginTest();
        runningTests++;
        if (transcript != null) {
            transcript.accept(name + " begins");
        }
    }

    /** Ends the faults of the test that this thread has run, and returns what could explain its failure. */
    synchronized List<String> testEnds(boolean hasFailed) {
        var notes = new ArrayList<String>();
        if (hasFailed && transcript != null) {
            notes.add("the last requests and responses:\n" + transcript);
        }
        notes.addAll(BrokerLoader.call("faults.LinkedCluster", "endTest", cluster, --runningTests == 0));
        return notes;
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
            OPEN.remove(key, this);
            if (cluster != null) {
                cluster.close();
            }
        }
    }
}

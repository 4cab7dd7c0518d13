package minibroker.testing;

import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * The cluster of one test class, or of all that share it. JUnit and Spring both find it by its {@link Key}, and it starts for
 * whichever of them asks first. JUnit closes it: as a CloseableResource up to 5.12, and as an AutoCloseable since then.
 *
 * <p>It serves one Spring application, because the listeners of two would take each other's records. Each further application
 * with the same key gets a copy, which is closed with this cluster.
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
    private final AtomicReference<Class<?>> firstClass = new AtomicReference<>();   // for messages
    private final Map<Class<?>, ClassCluster> ofClass = new ConcurrentHashMap<>();
    private final Map<Object, ClassCluster> ofApplication = new HashMap<>();        // guarded by itself
    private final Set<String> topics = new HashSet<>();             // guarded by this, like the next three
    private final List<String> unresolvedTopics;
    private Consumer<String> transcript;                            // null unless it is asked for
    private int runningTests;
    private volatile TestCluster cluster;                           // null until it has started
    private volatile Consumer<Runnable> closer = Runnable::run;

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

    /** Returns the cluster of a class, or the one of which it has a copy; nothing if it has no annotation. */
    static Optional<ClassCluster> originalOf(Class<?> testClass) {
        return ownerOf(testClass).map(Key::of).map(ClassCluster::of);
    }

    static Optional<ClassCluster> usedBy(Class<?> testClass) {
        return originalOf(testClass).map(original -> original.forClass(testClass));
    }

    /** Returns true if an annotation has started this cluster, and it is not closed yet. */
    static boolean isOpen(Object cluster) {
        return OPEN.values().stream().flatMap(ClassCluster::withCopies).anyMatch(each -> each.cluster == cluster);
    }

    private Stream<ClassCluster> withCopies() {
        return Stream.concat(Stream.of(this), ofClass.values().stream()).distinct();
    }

    /** Returns this cluster, or its copy if the class has another Spring application than the first one that has asked. */
    ClassCluster forClass(Class<?> testClass) {
        var own = ClusterExtension.springOf(testClass).isEmpty() ? this
            : ofClass.computeIfAbsent(testClass, any -> forApplication(SpringSupport.applicationOf(testClass)));
        own.firstClass.compareAndSet(null, testClass);
        return own;
    }

    private ClassCluster forApplication(Object application) {
        synchronized (ofApplication) {
            return ofApplication.computeIfAbsent(application, any -> ofApplication.isEmpty() ? this : new ClassCluster(key));
        }
    }

    /** Returns the clusters that a test can reach: those of its class, and of the classes around it with the same owner. */
    List<ClassCluster> around(Class<?> testClass) {
        return withEnclosing(testClass).filter(each -> ownerOf(each).equals(ownerOf(testClass))).map(this::forClass).distinct()
            .toList();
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
            cluster = Clusters.startWithoutTopics(wanted, firstClass.get(), resolve);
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

    /** Ends the faults of the test that this thread has run, and describes each of its rules that should have matched. */
    synchronized List<String> testEnds() {
        return BrokerLoader.call("faults.LinkedCluster", "finishTest", cluster, --runningTests == 0);
    }

    synchronized Optional<String> transcript() {
        return Optional.ofNullable(transcript).map(text -> "the last requests and responses:\n" + text);
    }

    /** Runs the action as soon as the last class is done with this cluster. */
    void beforeClose(Runnable action) {
        beforeClose.add(action);
    }

    /** Lets the closer decide when the brokers end, so that their users can end first. */
    void closeWith(Consumer<Runnable> closer) {
        this.closer = closer;
    }

    /** Fails for an unmatched rule that no test has reported, such as one that a nested class with its own cluster has made. */
    @Override
    public void close() {
        OPEN.remove(key, this);
        withCopies().forEach(each -> each.beforeClose.forEach(Runnable::run));
        var started = withCopies().map(each -> each.cluster).filter(Objects::nonNull).toList();
        var missed = started.stream()
            .flatMap(each -> BrokerLoader.<List<String>>call("faults.LinkedCluster", "endRules", each, true).stream()).toList();
        closer.accept(() -> started.forEach(TestCluster::close));
        if (!missed.isEmpty()) {
            throw new AssertionError(String.join("\n", missed));
        }
    }
}

package brokerfromscratch.testkit.shell;

import static brokerfromscratch.testkit.shell.PrivateFields.read;

import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.processor.internals.InternalTopologyBuilder;
import org.apache.kafka.streams.processor.internals.QuickUnion;

/**
 * Copies a topology, so that it can run as several applications.
 *
 * <p>Kafka Streams writes into the topology that it runs, and a {@code StreamsBuilder} always returns the same topology. The
 * first application names the changelogs for good, so a later one would restore them and count the input twice. The latest
 * application names the repartition topics, even for an earlier one that is still running.
 *
 * <p>Kafka has no method for this, so we read the private fields of its {@code InternalTopologyBuilder}. The copies still share
 * the suppliers of their processors and stores.
 */
final class TopologyCopy {
    private TopologyCopy() {}

    /** Returns a topology with the same nodes and stores, whose internal topics have no names yet. */
    static Topology of(Topology topology, String applicationId) {
        try {
            InternalTopologyBuilder original = read(topology, "internalTopologyBuilder");
            if (read(original, "applicationId") == null) {
                original.setApplicationId(applicationId);       // a foreign-key join asks the original for its serdes' topics
            }
            var copy = original.topologyConfigs() == null ? new Topology() : new Topology(original.topologyConfigs());
            InternalTopologyBuilder target = read(copy, "internalTopologyBuilder");
            copyCollections(original, target);
            recreateSourcesAndSinks(target);
            forgetChangelogs(target);
            return copy;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this release of Kafka Streams stores a topology differently", e);
        }
    }

    /** The final collections describe the topology. Kafka Streams sets the other fields when it runs it. */
    private static void copyCollections(Object original, Object target) throws ReflectiveOperationException {
        for (var field : original.getClass().getDeclaredFields()) {
            if (Modifier.isFinal(field.getModifiers()) && !Modifier.isStatic(field.getModifiers())) {
                Object value = read(original, field.getName());
                if (value instanceof Map<?, ?> map) {
                    PrivateFields.<Map<Object, Object>>read(target, field.getName()).putAll(map);
                } else if (value instanceof Collection<?> collection) {
                    PrivateFields.<Collection<Object>>read(target, field.getName()).addAll(collection);
                } else if (value instanceof QuickUnion<?>) {
                    copyCollections(value, read(target, field.getName()));
                }
            }
        }
    }

    /** Their factories are inner classes, which would look up their topics in the original. */
    private static void recreateSourcesAndSinks(InternalTopologyBuilder target) throws ReflectiveOperationException {
        Map<String, Object> factories = read(target, "nodeFactories");
        for (var entry : factories.entrySet()) {
            var old = entry.getValue();
            entry.setValue(switch (old.getClass().getSimpleName()) {
                case "SourceNodeFactory" -> create(old.getClass(), target, entry.getKey(),
                    PrivateFields.<List<String>>read(old, "topics").toArray(String[]::new), read(old, "pattern"),
                    read(old, "timestampExtractor"), read(old, "keyDeserializer"), read(old, "valDeserializer"));
                case "SinkNodeFactory" -> create(old.getClass(), target, entry.getKey(),
                    read(old, "predecessors"), read(old, "topicExtractor"),
                    read(old, "keySerializer"), read(old, "valSerializer"), read(old, "partitioner"));
                default -> old;
            });
        }
    }

    /** The original may have run without {@code streams}. A store that is restored from an input topic keeps that topic. */
    private static void forgetChangelogs(InternalTopologyBuilder target) throws ReflectiveOperationException {
        var inputs = target.nodeToSourceTopics().values().stream().flatMap(List::stream).toList();
        PrivateFields.<Map<String, String>>read(target, "storeToChangelogTopic").values().retainAll(inputs);
        PrivateFields.<Map<String, String>>read(target, "changelogTopicToStore").keySet().retainAll(inputs);
    }

    private static Object create(Class<?> type, Object... arguments) throws ReflectiveOperationException {
        var constructor = type.getDeclaredConstructors()[0];
        constructor.setAccessible(true);
        return constructor.newInstance(arguments);
    }
}

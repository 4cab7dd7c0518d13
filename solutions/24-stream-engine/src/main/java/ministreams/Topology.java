package ministreams;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BinaryOperator;
import java.util.function.Function;

/** Describes a program as a chain of calls. Each {@link #groupBy} ends one sub-topology and begins the next. */
public final class Topology {
    private final String applicationId;
    private final List<SubTopology> parts = new ArrayList<>();
    private final List<Node> nodes = new ArrayList<>();         // these three describe the part that is not ended yet
    private String source;
    private String changelog;

    /** Begins a chain. Instances with the same id share the work. */
    public Topology(String applicationId, String input) {
        this.applicationId = applicationId;
        this.source = input;
    }

    /** Makes one record of each value that the function returns. Records without a value are skipped. */
    public Topology flatMapValues(Function<String, List<String>> values) {
        nodes.add((record, store) -> record.value() == null ? List.of()
                : values.apply(record.value()).stream().map(value -> new KeyValue(record.key(), value)).toList());
        return this;
    }

    /** Gives each record a new key, and sends it through a repartition topic to the task for this key. */
    public Topology groupBy(BinaryOperator<String> newKey) {
        nodes.add((record, store) -> List.of(new KeyValue(newKey.apply(record.key(), record.value()), record.value())));
        return to(applicationId + "-" + parts.size() + "-repartition");
    }

    /** Counts the records of each key, and passes on each new count. */
    public Topology count(String storeName) {
        return sum(storeName, value -> 1L);
    }

    /** Adds up the amounts of each key, and passes on each new sum. Records without a key are skipped. */
    public Topology sum(String storeName, Function<String, Long> amount) {
        if (changelog != null) {
            throw new IllegalStateException("a task has only one store: call groupBy before " + storeName);
        }
        changelog = applicationId + "-" + storeName + "-changelog";
        nodes.add((record, store) -> record.key() == null ? List.of() : List.of(record));
        // tag::sum[]
        nodes.add((record, store) -> {
            var before = Long.parseLong(Objects.requireNonNullElse(store.get(record.key()), "0"));
            var after = String.valueOf(before + amount.apply(record.value()));
            store.put(record.key(), after);
            return List.of(new KeyValue(record.key(), after));
        });
        // end::sum[]
        return this;
    }

    /** Writes the records to a topic. */
    public Topology to(String sink) {
        parts.add(new SubTopology(source, List.copyOf(nodes), changelog, sink));
        nodes.clear();
        source = sink;
        changelog = null;
        return this;
    }

    public String applicationId() {
        return applicationId;
    }

    /** Returns the sub-topologies, from the input to the output. */
    public List<SubTopology> parts() {
        if (parts.isEmpty() || !nodes.isEmpty()) {
            throw new IllegalStateException("the chain must end with to(topic)");
        }
        return List.copyOf(parts);
    }
}

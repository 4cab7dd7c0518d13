package brokerfromscratch.testkit.shell;

import java.time.Duration;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.kstream.EmitStrategy;
import org.apache.kafka.streams.state.BuiltInDslStoreSuppliers;
import org.apache.kafka.streams.state.DslSessionParams;
import org.apache.kafka.streams.state.DslWindowParams;
import org.apache.kafka.streams.state.SessionBytesStoreSupplier;
import org.apache.kafka.streams.state.Stores;
import org.apache.kafka.streams.state.WindowBytesStoreSupplier;

/** The stores of Kafka Streams in JShell. They are in memory, because RocksDB is a large download. */
public class MemoryStores extends BuiltInDslStoreSuppliers.InMemoryDslStoreSuppliers {
    /** Spans any timestamps that you make up. */
    static final Duration FOREVER = Duration.ofDays(36_500);

    /** The same stores for a program that hasn't chosen any, and so expects RocksDB. */
    public static final class InPlaceOfRocksDb extends MemoryStores {
        /** Kafka Streams calls this for each store. */
        public InPlaceOfRocksDb() {
            Screen.sayOnce("RocksDB is not downloaded, so default stores are in memory");
        }
    }

    /** Gives these stores to a {@code KafkaStreams} that you create yourself, too. JShell calls this at its start. */
    public static void makeDefault() {
        try {
            var name = StreamsConfig.DSL_STORE_SUPPLIERS_CLASS_CONFIG;
            var settings = PrivateFields.<ConfigDef>readStatic(StreamsConfig.class, "CONFIG");
            var old = settings.configKeys().remove(name);
            settings.define(name, old.type, InPlaceOfRocksDb.class, old.importance, old.documentation);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this release of Kafka Streams defines its settings differently", e);
        }
    }

    @Override
    public WindowBytesStoreSupplier windowStore(DslWindowParams store) {
        return Stores.inMemoryWindowStore(store.name(), retention(store.retentionPeriod(), store.emitStrategy()),
            store.windowSize(), store.retainDuplicates());
    }

    @Override
    public SessionBytesStoreSupplier sessionStore(DslSessionParams store) {
        return Stores.inMemorySessionStore(store.name(), retention(store.retentionPeriod(), store.emitStrategy()));
    }

    /** The record that closes a window would also remove it from the store, just before Kafka Streams looks for it there. */
    private static Duration retention(Duration wanted, EmitStrategy emit) {
        return emit.type() == EmitStrategy.StrategyType.ON_WINDOW_CLOSE ? FOREVER : wanted;
    }
}

package shipping.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.metadata.Metadata;
import com.datastax.oss.driver.api.core.metadata.schema.KeyspaceMetadata;
import com.datastax.oss.driver.api.core.metadata.schema.TableMetadata;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Records the statements that a {@link Table} sends, without a server. */
final class FakeCassandra {
    final List<String> schemaChanges = new ArrayList<>();
    final List<BoundStatement> writes = new ArrayList<>();
    private final List<String> existing;

    /** @param existing the names of the keyspaces and tables that are already there */
    FakeCassandra(String... existing) {
        this.existing = List.of(existing);
    }

    CqlSession session() {
        var table = fake(TableMetadata.class, Map.of());
        var keyspace = fake(KeyspaceMetadata.class, Map.of("getTable", name -> ifExists(name, table)));
        var metadata = fake(Metadata.class, Map.of("getKeyspace", name -> ifExists(name, keyspace)));
        return fake(CqlSession.class,
            Map.of("getMetadata", none -> metadata, "prepare", FakeCassandra::prepared, "execute", this::execute));
    }

    private Optional<Object> ifExists(Object name, Object description) {
        return existing.contains(name) ? Optional.of(description) : Optional.empty();
    }

    private Object execute(Object statement) {
        if (statement instanceof BoundStatement write) {
            writes.add(write);
        } else {
            schemaChanges.add((String) statement);
        }
        return null;
    }

    private static PreparedStatement prepared(Object query) {
        return fake(PreparedStatement.class, Map.of("getQuery", none -> query, "bind", values -> bound(query, false)));
    }

    /** Returns an immutable statement, as the driver does: its setter makes a copy. */
    private static BoundStatement bound(Object query, Object isIdempotent) {
        return fake(BoundStatement.class, Map.of(
            "getPreparedStatement", none -> prepared(query),
            "isIdempotent", none -> isIdempotent,
            "setIdempotent", value -> bound(query, value)));
    }

    /** Implements only the named methods of a large interface. Each one gets the call's first argument. */
    private static <T> T fake(Class<T> type, Map<String, Function<Object, Object>> methods) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (self, method, arguments) -> {
            if (!methods.containsKey(method.getName())) {
                throw new UnsupportedOperationException("FakeCassandra lacks " + method);
            }
            return methods.get(method.getName()).apply(arguments == null ? null : arguments[0]);
        }));
    }
}

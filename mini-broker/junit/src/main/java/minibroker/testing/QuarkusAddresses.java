package minibroker.testing;

import io.smallrye.config.ConfigSourceInterceptor;
import io.smallrye.config.ConfigSourceInterceptorContext;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.Priorities;
import jakarta.annotation.Priority;
import java.util.Objects;
import java.util.Optional;

/**
 * Replaces an address at the moment when Quarkus reads it. The result of {@link Clusters#quarkusProperties} is not enough,
 * because system properties, test profiles and any source with a high ordinal outrank it.
 *
 * <p>Quarkus finds this class in {@code META-INF/services}, so a project without Quarkus never loads it. It changes nothing in a
 * test without our cluster. Its priority puts it after the choice of a profile, and before the expansion of placeholders.
 */
@Priority(Priorities.LIBRARY + 250)
public final class QuarkusAddresses implements ConfigSourceInterceptor {
    private static final long serialVersionUID = 1;

    @Override
    public ConfigValue getValue(ConfigSourceInterceptorContext context, String name) {
        var value = context.proceed(name);
        if (value == null || !Addresses.OF_QUARKUS.matcher(Addresses.plain(name)).matches()) {
            return value;
        }
        var servers = context.proceed(Addresses.OF_CLUSTER);
        if (servers == null || Objects.equals(value.getConfigSourceName(), servers.getConfigSourceName())) {
            return value;                   // all test resources share one source, and another one may start a second cluster
        }
        var addresses = new Addresses(servers.getValue(),
            other -> Optional.ofNullable(context.proceed(other)).map(ConfigValue::getValue).orElse(null));
        return addresses.isKept(name) ? value : value.withValue(addresses.addressFor(name));
    }
}

package minibroker.testing;

import io.smallrye.config.ConfigSourceInterceptor;
import io.smallrye.config.ConfigSourceInterceptorContext;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.Priorities;
import io.smallrye.config.SmallRyeConfigBuilder;
import jakarta.annotation.Priority;

/**
 * Replaces an address at the moment when Quarkus reads it. The result of {@link Clusters#quarkusProperties} is not enough,
 * because system properties, test profiles and any source with a high ordinal outrank it. {@link ProductionGuard} runs here, too,
 * because only the final configuration has the addresses that other test resources set.
 *
 * <p>Quarkus finds this class in {@code META-INF/services}, so a project without Quarkus never loads it. It changes nothing in a
 * test without our cluster. Its priority puts it after the choice of a profile, and before the expansion of placeholders.
 */
@Priority(Priorities.LIBRARY + 250)
public final class QuarkusAddresses implements ConfigSourceInterceptor {
    private static final long serialVersionUID = 1;

    private volatile boolean hasPassed;

    @Override
    public ConfigValue getValue(ConfigSourceInterceptorContext context, String name) {
        if (name.equals(Addresses.IS_INTERCEPTED)) {
            return ConfigValue.builder().withName(name).withValue("true").withRawValue("true").build();
        }
        var servers = context.proceed(Addresses.OF_CLUSTER);
        if (servers == null) {
            return context.proceed(name);
        }
        var properties = new QuarkusProperties(context, servers);
        if (!hasPassed && hasAllSources()) {
            properties.check();
            hasPassed = true;
        }
        return properties.replaced(name);
    }

    /** While the configuration is being built, it still lacks some sources, such as a profile's file or a vault. */
    private static boolean hasAllSources() {
        return StackWalker.getInstance().walk(frames -> frames.noneMatch(frame -> frame.getMethodName().equals("build")
            && frame.getClassName().equals(SmallRyeConfigBuilder.class.getName())));
    }
}

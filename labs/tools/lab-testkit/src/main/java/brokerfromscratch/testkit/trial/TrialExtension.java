package brokerfromscratch.testkit.trial;

import java.lang.reflect.Modifier;
import minibroker.testing.TestCluster;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestInstancePostProcessor;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * What {@code @WithCluster} does while {@code lab} judges a test: parameters and fields get the trial's cluster. While it only
 * looks for tests, {@link TestSearch} keeps them from running.
 */
public class TrialExtension extends TestSearch.Interceptor
        implements BeforeAllCallback, TestInstancePostProcessor, ParameterResolver {
    @Override
    public void beforeAll(ExtensionContext context) throws IllegalAccessException {
        fill(context.getRequiredTestClass(), null);
    }

    @Override
    public void postProcessTestInstance(Object test, ExtensionContext context) throws IllegalAccessException {
        fill(test.getClass(), test);
    }

    /** @param test null for the static fields */
    private static void fill(Class<?> type, Object test) throws IllegalAccessException {
        for (var field : ReflectionSupport.findFields(type, each -> each.getType() == TestCluster.class
                && Modifier.isStatic(each.getModifiers()) == (test == null), HierarchyTraversalMode.TOP_DOWN)) {
            field.setAccessible(true);
            field.set(test, JudgedCluster.of(TestRun.current().turns()));
        }
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == TestCluster.class;
    }

    @Override
    public TestCluster resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return JudgedCluster.of(TestRun.current().turns());
    }
}

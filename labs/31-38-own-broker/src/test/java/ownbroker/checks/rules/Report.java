package ownbroker.checks.rules;

import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.opentest4j.TestAbortedException;

/** Lists and runs these tests for {@code ./lab check --rules}. That command doesn't know JUnit, so it gets types of the JDK. */
public final class Report implements Supplier<List<List<String>>>, Function<String, Map.Entry<String, Throwable>> {
    private final Launcher launcher = LauncherFactory.create();

    /** Returns each test method as its id, its name and its tags. */
    @Override
    public List<List<String>> get() {
        var plan = launcher.discover(request(DiscoverySelectors.selectPackage(Report.class.getPackageName())));
        return plan.getRoots().stream().flatMap(root -> methodsIn(root, plan))
            .map(test -> Stream.concat(Stream.of(test.getUniqueId(), test.getDisplayName()),
                test.getTags().stream().map(TestTag::getName)).toList())
            .toList();
    }

    /** Runs one test method, and returns JUnit's status with the exception, if any. Of several invocations, the worst counts. */
    @Override
    public Map.Entry<String, Throwable> apply(String id) {
        var results = new ArrayList<TestExecutionResult>();
        launcher.execute(request(DiscoverySelectors.selectUniqueId(id)), new TestExecutionListener() {
            @Override
            public void executionFinished(TestIdentifier test, TestExecutionResult result) {
                results.add(result);
            }

            @Override
            public void executionSkipped(TestIdentifier test, String reason) {
                results.add(TestExecutionResult.aborted(new TestAbortedException("is skipped: " + reason)));
            }
        });
        var worst = results.stream().max(Comparator.comparing(TestExecutionResult::getStatus)).orElseThrow();
        return new AbstractMap.SimpleEntry<>(worst.getStatus().name(), worst.getThrowable().orElse(null));
    }

    private static Stream<TestIdentifier> methodsIn(TestIdentifier node, TestPlan plan) {
        return node.getSource().orElse(null) instanceof MethodSource ? Stream.of(node)
            : plan.getChildren(node).stream().flatMap(child -> methodsIn(child, plan));
    }

    private static LauncherDiscoveryRequest request(DiscoverySelector selector) {
        return LauncherDiscoveryRequestBuilder.request().selectors(selector)
            .configurationParameter(ClassOrderer.DEFAULT_ORDER_PROPERTY_NAME, ClassOrderer.ClassName.class.getName()).build();
    }
}

package brokerfromscratch.testkit.check;

import brokerfromscratch.testkit.TemporaryFolders.IfPossible;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.commons.annotation.Testable;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * Finds and runs the checks of a lab. This is the part of {@code lab check} that is loaded together with the learner's
 * classes. The rest has other class loaders and calls this class by reflection, so parameters and results have only types of
 * the JDK.
 */
public final class CheckRun {
    private static final Launcher LAUNCHER = LauncherFactory.create(LauncherConfig.builder()
        .enableLauncherSessionListenerAutoRegistration(false)
        .enableLauncherDiscoveryListenerAutoRegistration(false)
        .enableTestExecutionListenerAutoRegistration(false)
        .enablePostDiscoveryFilterAutoRegistration(false)
        .build());

    private CheckRun() {}

    /**
     * Describes the checks of a class before they run, including those that it inherits. Returns a map for each check, in the
     * order of {@code methods}.
     */
    public static List<Map<String, Object>> plan(Class<?> type, List<String> methods) {
        if (Modifier.isAbstract(type.getModifiers())) {
            return List.of();                   // its checks run in the classes that extend it
        }
        var step = type.getAnnotation(Step.class);
        var plan = new ArrayList<Map<String, Object>>();
        for (var method : inOrder(type, methods)) {
            var check = new LinkedHashMap<String, Object>();
            check.put("method", method.getName());
            check.put("title", title(method));
            check.put("must", method.isAnnotationPresent(Must.class) ? method.getAnnotation(Must.class).value() : "");
            check.put("review", method.isAnnotationPresent(Review.class));
            check.put("step", step == null ? 0 : step.value());
            check.put("moment", type.isAnnotationPresent(Moment.class));
            plan.add(check);
        }
        return plan;
    }

    private static List<Method> inOrder(Class<?> type, List<String> methods) {
        return AnnotationSupport.findAnnotatedMethods(type, Testable.class, HierarchyTraversalMode.TOP_DOWN).stream()
            .sorted(InSourceOrder.by(methods))
            .toList();
    }

    private static String title(Method method) {
        return AnnotationSupport.findAnnotation(method, DisplayName.class).map(DisplayName::value).orElse(method.getName());
    }

    /**
     * Runs some checks of one class, and reports the start and the end of each. The first check is reported as started when the
     * set-up of its class begins, but not earlier, because JUnit needs most of a second before that in a new process. An error
     * outside the checks counts for the check that is running, or else for the next one. A {@code @TempDir} that cannot be
     * deleted fails no check.
     *
     * @param methods all check methods of the class, in order
     * @param wanted  the methods to run
     * @param started receives the name of a check when it starts
     * @param ended   receives the name and the failure, or null if the check passed
     */
    public static void run(Class<?> type, List<String> methods, Set<String> wanted, Consumer<String> started,
            BiConsumer<String, Throwable> ended) {
        var selectors = inOrder(type, methods).stream().filter(method -> wanted.contains(method.getName()))
            .map(method -> DiscoverySelectors.selectMethod(type, method)).toList();
        var request = LauncherDiscoveryRequestBuilder.request().selectors(selectors)
            .configurationParameter("junit.jupiter.testmethod.order.default", InSourceOrder.class.getName())
            .configurationParameter(InSourceOrder.PARAMETER + type.getName(), String.join(",", methods))
            .configurationParameter("junit.platform.stacktrace.pruning.enabled", "false")
            .configurationParameter(SkipWithRemark.ENABLED, "false")
            .configurationParameter(SkipUntilReached.ENABLED, "false")
            .configurationParameter(TempDir.DEFAULT_DELETION_STRATEGY_PROPERTY_NAME, IfPossible.class.getName())
            .build();
        var order = methods.stream().filter(wanted::contains).toList();
        var listener = new Listener(order, started, ended);
        LAUNCHER.execute(request, listener);
        listener.finish();
    }

    /** Reports a repeated check as one check: it ends with its last repetition, and fails with the first failure. */
    private static final class Listener implements TestExecutionListener {
        private final List<String> order;
        private final Consumer<String> started;
        private final BiConsumer<String, Throwable> ended;
        private final Set<String> finished = new HashSet<>();
        private final Map<String, Throwable> failures = new LinkedHashMap<>();
        private String inProgress;              // null between two checks
        private int depth;                      // greater than 1 inside a repetition of a check

        Listener(List<String> order, Consumer<String> started, BiConsumer<String, Throwable> ended) {
            this.order = order;
            this.started = started;
            this.ended = ended;
        }

        @Override
        public void executionStarted(TestIdentifier test) {
            var source = test.getSource().orElse(null);
            if (source instanceof ClassSource && finished.isEmpty()) {
                started.accept(nextCheck());
            } else if (source instanceof MethodSource method && depth++ == 0) {
                inProgress = method.getMethodName();
                started.accept(inProgress);
            }
        }

        @Override
        public void executionFinished(TestIdentifier test, TestExecutionResult result) {
            var failure = result.getThrowable().orElse(null);
            var ofMethod = test.getSource().orElse(null) instanceof MethodSource;
            if (failure != null) {
                failures.putIfAbsent(ofMethod ? inProgress : nextCheck(), failure);
            }
            if (ofMethod && --depth == 0) {
                end(inProgress);
                inProgress = null;
            }
        }

        /** Returns the check that gets an error from outside the checks, for example from a constructor. */
        private String nextCheck() {
            return order.stream().filter(method -> !finished.contains(method)).findFirst().orElse(order.get(order.size() - 1));
        }

        private void end(String method) {
            if (finished.add(method)) {
                ended.accept(method, failures.remove(method));
            }
        }

        /** Reports the checks that JUnit did not run because their class could not be set up. They fail with the same reason. */
        void finish() {
            var reason = failures.values().stream().findFirst().orElse(null);
            for (var method : order) {
                if (!finished.contains(method)) {
                    failures.putIfAbsent(method, reason != null ? reason
                        : new IllegalStateException("JUnit did not run this check; is it @Test?"));
                    end(method);
                } else if (failures.containsKey(method)) {
                    ended.accept(method, failures.get(method));
                }
            }
        }
    }
}

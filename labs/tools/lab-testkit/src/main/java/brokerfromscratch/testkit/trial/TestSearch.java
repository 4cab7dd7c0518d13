package brokerfromscratch.testkit.trial;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.DynamicTestInvocationContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.platform.commons.support.ReflectionSupport;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Finds the learner's tests. JUnit prepares each of them as usual, but their bodies are skipped. So the arguments are known,
 * whichever source they come from.
 */
final class TestSearch implements TestExecutionListener {
    private static volatile TestSearch current;

    /**
     * A test with one set of arguments.
     *
     * @param id        JUnit's unique id
     * @param arguments as text, in upper case
     */
    record Case(String id, Method method, List<String> arguments) {}

    private final List<Case> cases = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();

    private TestSearch() {}

    /**
     * Needs no broker if only monitors have changed.
     *
     * @param any the monitor for a {@code @BeforeAll} that starts one
     */
    static TestSearch inChangedClasses(Contestant any) {
        var search = new TestSearch();
        var classes = Verdicts.changedClasses().stream().filter(name -> !name.matches(".*\\.(Monitor|Listener)\\d"))
            .flatMap(name -> ReflectionSupport.tryToLoadClass(name).toOptional().stream()).flatMap(TestSearch::withNested)
            .map(DiscoverySelectors::selectClass).toList();
        if (!classes.isEmpty()) {
            current = search;
            try (var run = new TestRun(_ -> any, Turns.Pace.FAST)) {
                run.launch(classes, search);
            } finally {
                current = null;
            }
        }
        return search;
    }

    private static Stream<Class<?>> withNested(Class<?> type) {
        return Stream.concat(Stream.of(type), Stream.of(type.getDeclaredClasses()).flatMap(TestSearch::withNested));
    }

    List<Case> cases() {
        return cases;
    }

    /** Returns a sentence about a test that JUnit doesn't run. */
    Optional<String> problem() {
        return problems.stream().findFirst();
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        problems.add("JUnit skips " + nameOf(test));
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        result.getThrowable().ifPresent(failure -> problems.add("JUnit can't run " + nameOf(test) + ": "
            + Verdicts.inOneLine(failure)));
    }

    private static String nameOf(TestIdentifier test) {
        return test.getSource().orElse(null) instanceof MethodSource method ? method.getMethodName() : test.getDisplayName();
    }

    /** Notes and skips the tests during a search, and does nothing otherwise. */
    public static class Interceptor implements InvocationInterceptor {
        @Override
        public void interceptTestMethod(Invocation<Void> test, ReflectiveInvocationContext<Method> call, ExtensionContext context)
                throws Throwable {
            note(test, context, call.getArguments());
        }

        @Override
        public void interceptTestTemplateMethod(Invocation<Void> test, ReflectiveInvocationContext<Method> call,
                ExtensionContext context) throws Throwable {
            note(test, context, call.getArguments());
        }

        @Override
        public void interceptDynamicTest(Invocation<Void> test, DynamicTestInvocationContext call, ExtensionContext context)
                throws Throwable {
            note(test, context, List.of());
        }

        @Override
        public void interceptBeforeEachMethod(Invocation<Void> method, ReflectiveInvocationContext<Method> call,
                ExtensionContext context) throws Throwable {
            skipInSearch(method);
        }

        @Override
        public void interceptAfterEachMethod(Invocation<Void> method, ReflectiveInvocationContext<Method> call,
                ExtensionContext context) throws Throwable {
            skipInSearch(method);
        }

        private static void note(Invocation<Void> test, ExtensionContext context, List<Object> arguments) throws Throwable {
            if (current != null) {
                current.cases.add(new Case(context.getUniqueId(), methodOf(context),
                    arguments.stream().map(argument -> String.valueOf(argument).toUpperCase(Locale.ROOT)).toList()));
            }
            skipInSearch(test);
        }

        /** That of a dynamic test is its factory. */
        private static Method methodOf(ExtensionContext context) {
            return context.getTestMethod().orElseGet(() -> methodOf(context.getParent().orElseThrow()));
        }

        private static void skipInSearch(Invocation<Void> invocation) throws Throwable {
            if (current == null) {
                invocation.proceed();
            } else {
                invocation.skip();
            }
        }
    }
}

package brokerfromscratch.testkit.outside;

import brokerfromscratch.testkit.outside.Attempts.Disturbance;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.lang.reflect.Method;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.opentest4j.TestAbortedException;

/**
 * Gives each check of a class new nodes of the program that is judged. A check can ask for {@link Brokers} and for a
 * {@link Caller} as parameters. If it fails, the last requests and the end of the program's output are printed.
 * A check on one node begins again on a new one if it fails after its own client was late.
 */
@Documented
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(OnBrokers.Lifecycle.class)
public @interface OnBrokers {
    /** The number of nodes: 1 or 3. */
    int value();

    /**
     * True for the checks of a broker that replicates, but can't survive every change of leader yet. If such a check fails after
     * a change that it didn't cause, it begins again on new nodes.
     */
    boolean needsSteadyLeader() default false;

    /** Starts the nodes before a check, and kills them after it. */
    final class Lifecycle implements BeforeEachCallback, ParameterResolver, InvocationInterceptor,
            TestExecutionExceptionHandler, AfterEachCallback {
        private static final Namespace OURS = Namespace.create(OnBrokers.class);

        @Override
        public void beforeEach(ExtensionContext context) {
            var brokers = new Brokers(settings(context).value());
            context.getStore(OURS).put(Brokers.class, brokers);
            brokers.startAll();
            if (settings(context).needsSteadyLeader()) {
                brokers.followElections();
            } else if (settings(context).value() == 1) {
                brokers.measureStalls();
            }
        }

        @Override
        public void interceptTestMethod(Invocation<Void> check, ReflectiveInvocationContext<Method> call,
                ExtensionContext context) throws Throwable {
            attempts(context).run(check::proceed, () -> {
                brokers(context).end(false);
                beforeEach(context);
                context.getExecutableInvoker().invoke(call.getExecutable(), context.getRequiredTestInstance());
            });
        }

        private static Attempts attempts(ExtensionContext context) {
            BooleanSupplier isBusy = () -> brokers(context).isComputerBusy();
            if (settings(context).needsSteadyLeader()) {
                return new Attempts(Disturbance.ELECTION, () -> brokers(context).wasDisturbed(), isBusy);
            }
            return new Attempts(Disturbance.LATE_CLIENT, () -> settings(context).value() == 1 && brokers(context).wasClientLate(),
                isBusy);
        }

        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.getParameter().getType() == Brokers.class || parameter.getParameter().getType() == Caller.class;
        }

        @Override
        public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.getParameter().getType() == Brokers.class ? brokers(context) : new Caller(brokers(context));
        }

        /** A wrong response, an open stub or the end of a program is the cause of whatever a client has thrown after it. */
        @Override
        public void handleTestExecutionException(ExtensionContext context, Throwable thrown) throws Throwable {
            if (!Attempts.isWithoutVerdict(thrown)) {
                brokers(context).watch();
            }
            var stub = brokers(context).openStub().filter(any -> !(thrown instanceof TestAbortedException));
            throw stub.isPresent() ? new AssertionError(stub.get(), thrown) : thrown;
        }

        @Override
        public void afterEach(ExtensionContext context) {
            var brokers = brokers(context);
            var hasFailed = true;
            try {
                if (context.getExecutionException().isEmpty()) {
                    brokers.watch();
                }
                hasFailed = context.getExecutionException().filter(e -> !(e instanceof TestAbortedException)).isPresent();
            } finally {
                brokers.end(hasFailed && brokers.openStub().isEmpty());
            }
        }

        private static OnBrokers settings(ExtensionContext context) {
            return context.getRequiredTestClass().getAnnotation(OnBrokers.class);
        }

        private static Brokers brokers(ExtensionContext context) {
            return context.getStore(OURS).get(Brokers.class, Brokers.class);
        }
    }
}

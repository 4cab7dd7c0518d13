package brokerfromscratch.testkit.trial;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.Stream;
import minibroker.testing.Fault;
import minibroker.testing.NextRequests;
import minibroker.testing.TestCluster;

/** The cluster and its rules as the learner's test gets them. Their waits end when nothing will happen any more. */
record JudgedCluster(Turns turns, Object real) implements InvocationHandler {
    private static final Set<String> LETS_MONITORS_GO_ON = Set.of("restart", "resume", "repair", "cancel");

    static TestCluster of(Turns turns) {
        return (TestCluster) judged(TestCluster.class, turns, turns.trial().cluster());
    }

    private static Object judged(Class<?> type, Turns turns, Object real) {
        return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, new JudgedCluster(turns, real));
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        if (method.getName().startsWith("await")) {
            return await(method, arguments == null ? new Object[0] : arguments);
        }
        var result = call(method, arguments);
        if (LETS_MONITORS_GO_ON.contains(method.getName())) {
            turns.trial().story().note();
            turns.afterAction();
        }
        var type = method.getReturnType();
        return type == NextRequests.class || type == Fault.class ? judged(type, turns, result) : result;
    }

    /** Each of these methods has a form whose last parameter is the timeout. Without any time, it looks once. */
    private Object await(Method method, Object[] arguments) throws Throwable {
        var types = Stream.concat(Stream.of(method.getParameterTypes()).filter(type -> type != Duration.class),
            Stream.of(Duration.class)).toArray(Class<?>[]::new);
        var withoutTime = Arrays.copyOf(arguments, types.length);
        withoutTime[types.length - 1] = Duration.ZERO;
        var look = method.getDeclaringClass().getMethod(method.getName(), types);
        var isLastLook = false;
        while (true) {
            try {
                var result = call(look, withoutTime);
                turns.afterWait();
                return result;
            } catch (AssertionError notYet) {
                if (isLastLook) {
                    throw notYet;
                }
                isLastLook = !turns.advance();
            }
        }
    }

    private Object call(Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(real, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }
}

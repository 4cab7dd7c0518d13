package brokerfromscratch.lab;

import java.lang.reflect.Proxy;

/** Handles this process's signals. The JDK has no supported way to do that, so this uses {@code sun.misc.Signal}. */
public final class Signals {
    private Signals() {}

    /**
     * Replaces a signal's handler. Does nothing if that's impossible, for example because Windows doesn't have the signal.
     *
     * @param name   such as {@code INT}
     * @param action runs on a new thread, shortly after each signal
     */
    public static void handle(String name, Runnable action) {
        try {
            var signalType = Class.forName("sun.misc.Signal");
            var handlerType = Class.forName("sun.misc.SignalHandler");
            var signal = signalType.getConstructor(String.class).newInstance(name);
            var handler = Proxy.newProxyInstance(handlerType.getClassLoader(), new Class<?>[] {handlerType},
                (proxy, method, arguments) -> {
                    action.run();
                    return null;
                });
            signalType.getMethod("handle", signalType, handlerType).invoke(null, signal, handler);
        } catch (ReflectiveOperationException e) {
            // if the signal exists, it keeps its usual effect
        }
    }
}

package brokerfromscratch.testkit.shell;

import brokerfromscratch.brokers.ProgramNode;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.invoke.MethodHandles;

/** Runs a learner's broker until its standard input ends. So it ends with JShell, even where that runs no shutdown hook. */
final class OwnBrokerMain {
    private OwnBrokerMain() {}

    public static void main(String[] arguments) throws Throwable {
        var guard = new Thread(OwnBrokerMain::haltAfterInput, "end with JShell");
        guard.setDaemon(true);
        guard.start();
        var main = Class.forName(ProgramNode.MAIN_CLASS).getMethod("main", String[].class);
        main.setAccessible(true);
        MethodHandles.lookup().unreflect(main).invokeExact(arguments);          // unlike Method.invoke, it wraps no exception
    }

    private static void haltAfterInput() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException brokenPipe) {
            // JShell has ended, too
        }
        Runtime.getRuntime().halt(0);
    }
}

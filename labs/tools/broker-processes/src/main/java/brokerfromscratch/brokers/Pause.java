package brokerfromscratch.brokers;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.IllegalConnectorArgumentsException;
import java.io.IOException;

/**
 * Suspends all threads of a Java process, with the interface that debuggers use. For the other brokers it is then like a machine
 * that does not answer: its connections stay open. SIGSTOP would do the same, but Windows has no signals.
 */
public final class Pause {
    /** Allows a JVM to be paused. */
    public static final String OPTION = "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,quiet=y";

    private final VirtualMachine process;

    private Pause(VirtualMachine process) {
        this.process = process;
    }

    /** Suspends a process. It continues after {@link #end}, and when this JVM ends. */
    public static Pause of(long pid) throws IOException {
        var connector = Bootstrap.virtualMachineManager().attachingConnectors().stream()
            .filter(each -> each.name().equals("com.sun.jdi.ProcessAttach")).findFirst()
            .orElseThrow(() -> new IllegalStateException("this JDK cannot pause a process: it has no ProcessAttach connector"));
        var arguments = connector.defaultArguments();
        arguments.get("pid").setValue(Long.toString(pid));
        try {
            var process = connector.attach(arguments);
            process.suspend();
            return new Pause(process);
        } catch (IllegalConnectorArgumentsException e) {
            throw new IllegalStateException("broken invariant: a process id is the only argument needed", e);
        }
    }

    public void end() {
        process.dispose();
    }
}

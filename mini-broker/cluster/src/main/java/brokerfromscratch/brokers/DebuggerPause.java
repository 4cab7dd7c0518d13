package brokerfromscratch.brokers;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.IllegalConnectorArgumentsException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Suspends all threads of a Java process, with the interface that debuggers use. They continue if this JVM ends. */
record DebuggerPause(Process process, VirtualMachine machine) implements Pause {
    /** Opens a port for a debugger at the loopback address. */
    static final String OPTION = "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,quiet=y";

    /** Without this library, a JVM with {@link #OPTION} does not start. */
    static boolean isPossible() {
        return Files.exists(Path.of(System.getProperty("java.home"), "bin", "jdwp.dll"));
    }

    static DebuggerPause of(Process process) throws IOException {
        var connector = Bootstrap.virtualMachineManager().attachingConnectors().stream()
            .filter(each -> each.name().equals("com.sun.jdi.ProcessAttach")).findFirst()
            .orElseThrow(() -> new IllegalStateException("this JDK cannot pause a process: it has no ProcessAttach connector"));
        var arguments = connector.defaultArguments();
        arguments.get("pid").setValue(Long.toString(process.pid()));
        try {
            var machine = connector.attach(arguments);
            machine.suspend();
            return new DebuggerPause(process, machine);
        } catch (IllegalConnectorArgumentsException e) {
            throw new IllegalStateException("broken invariant: a process id is the only argument needed", e);
        }
    }

    @Override
    public void end() {
        machine.dispose();
    }

    @Override
    public void kill() {
        process.destroyForcibly();
    }
}

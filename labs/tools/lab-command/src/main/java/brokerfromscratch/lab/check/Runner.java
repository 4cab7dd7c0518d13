package brokerfromscratch.lab.check;

import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.File;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectInputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.function.Consumer;

/**
 * The process in which the learner's code is compiled and run. {@link RunnerProcess} starts it. It receives requests and sends
 * events over a socket, or over pipes in a {@link Sandbox}, because the learner's code may use standard output. When that
 * connection is closed, this process ends.
 *
 * <pre>
 *   thread "requests"   reads the connection
 *   thread "main"       compiles and runs checks
 *   thread "watchdog"   ends a check that takes too long
 * </pre>
 */
public final class Runner {
    /** Stands in place of the port and the password. */
    static final String PIPES = "pipes";

    private final InputStream requested;
    private final DataOutputStream out;             // guarded by itself

    private Runner(InputStream in, OutputStream out) {
        this.requested = in;
        this.out = new DataOutputStream(new BufferedOutputStream(out));
    }

    /** Runs checks. The arguments are the class path of our own classes, and a port and a password for the connection. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        var runner = connect(arguments);
        var classPath = new LabClassPath(paths(System.getProperty("java.class.path")), paths(arguments[0]));
        runner.serve(RunnerRequest.class, new CheckSession(classPath, runner::send, runner::end)::run);
    }

    public static Runner connect(String[] arguments) throws IOException {
        Locale.setDefault(Locale.ROOT);             // checks compare texts with numbers in them
        if (arguments[1].equals(PIPES)) {
            return new Runner(new FileInputStream(Sandbox.PIPES.get(0)), new FileOutputStream(Sandbox.PIPES.get(1)));
        }
        var socket = new Socket(InetAddress.getLoopbackAddress(), Integer.parseInt(arguments[1]));
        var runner = new Runner(socket.getInputStream(), socket.getOutputStream());
        synchronized (runner.out) {
            runner.out.writeUTF(arguments[2]);
        }
        return runner;
    }

    public static List<Path> paths(String classPath) {
        return Arrays.stream(classPath.split(File.pathSeparator)).filter(entry -> !entry.isEmpty()).map(Path::of).toList();
    }

    public <R> void serve(Class<R> type, Consumer<R> session) throws InterruptedException {
        var requests = new ArrayBlockingQueue<Object>(1);
        var reader = new Thread(RunnerHeap.endingIfFull(() -> read(requests)), "requests");
        reader.setDaemon(true);
        reader.start();
        send(new RunnerMessage.Ready());
        while (true) {
            var request = type.cast(requests.take());
            RunnerHeap.endingIfFull(() -> session.accept(request)).run();
        }
    }

    private void read(BlockingQueue<Object> requests) {
        try (var in = new ObjectInputStream(requested)) {
            while (true) {
                requests.put(in.readObject());
            }
        } catch (IOException | ClassNotFoundException | InterruptedException e) {
            end();
        }
    }

    public void send(RunnerMessage message) {
        synchronized (out) {
            try {
                RunnerChannel.write(message, out);
            } catch (IOException e) {
                end();
            }
        }
    }

    /** Ends this process without running shutdown hooks. Also ends brokers that the checks have started. */
    public void end() {
        ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
        Runtime.getRuntime().halt(0);
    }
}

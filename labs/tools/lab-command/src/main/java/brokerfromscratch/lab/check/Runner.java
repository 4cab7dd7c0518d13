package brokerfromscratch.lab.check;

import java.io.BufferedOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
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
 * events over a socket, because the learner's code may use standard output. When the socket is closed, this process ends.
 *
 * <pre>
 *   thread "requests"   reads the socket
 *   thread "main"       compiles and runs checks
 *   thread "watchdog"   ends a check that takes too long
 * </pre>
 */
public final class Runner {
    private final Socket socket;
    private final ObjectOutputStream out;           // guarded by itself

    private Runner(Socket socket) throws IOException {
        this.socket = socket;
        this.out = new ObjectOutputStream(new BufferedOutputStream(socket.getOutputStream()));
    }

    /** Runs checks. The arguments are a port and a password for the connection, and the class path of our own classes. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        var runner = connect(arguments);
        var classPath = new LabClassPath(paths(System.getProperty("java.class.path")), paths(arguments[2]));
        runner.serve(RunnerRequest.class, new CheckSession(classPath, runner::send, runner::end)::run);
    }

    public static Runner connect(String[] arguments) throws IOException {
        Locale.setDefault(Locale.ROOT);             // checks compare texts with numbers in them
        var runner = new Runner(new Socket(InetAddress.getLoopbackAddress(), Integer.parseInt(arguments[0])));
        synchronized (runner.out) {
            runner.out.writeUTF(arguments[1]);
        }
        return runner;
    }

    public static List<Path> paths(String classPath) {
        return Arrays.stream(classPath.split(File.pathSeparator)).filter(entry -> !entry.isEmpty()).map(Path::of).toList();
    }

    public <R> void serve(Class<R> type, Consumer<R> session) throws InterruptedException {
        var requests = new ArrayBlockingQueue<Object>(1);
        var reader = new Thread(() -> read(requests), "requests");
        reader.setDaemon(true);
        reader.start();
        send(new RunnerMessage.Ready());
        while (true) {
            session.accept(type.cast(requests.take()));
        }
    }

    private void read(BlockingQueue<Object> requests) {
        try (var in = new ObjectInputStream(socket.getInputStream())) {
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
                out.writeObject(message);
                out.flush();
                out.reset();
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

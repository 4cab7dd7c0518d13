package brokerfromscratch.lab.sites;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import brokerfromscratch.brokers.machine.OwnerOnly;
import brokerfromscratch.lab.LabException;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;

/**
 * Carries orders from another terminal to the process of {@code lab run}. That process listens on loopback, and writes the port
 * to the file {@code control.port} in its data folder. It holds a lock on the file, so a file without a lock is left over from an
 * earlier run, and its port may belong to any program.
 *
 * <p>An order can delete data, and every user of this computer reaches the port. So a sender must know the text in
 * {@code control.secret}, which only the owner can read.
 */
public final class ControlPort implements AutoCloseable {
    private static final String FILE = "control.port";
    private static final String SECRET_FILE = "control.secret";
    private static final long LOCKED_POSITION = 64;         // after the text, because Windows lets nobody read locked bytes
    private static final int READ_TIMEOUT_MS = 5_000;

    /** Performs an order, and returns the answer. The message of an exception goes to the sender as an error. */
    public interface Receiver {
        String perform(String order) throws IOException, InterruptedException;
    }

    private final FileChannel file;
    private final ServerSocket listener;
    private final String secret = UUID.randomUUID().toString();

    /** @throws LabException if brokers are running in this folder */
    public ControlPort(Path folder) throws IOException {
        file = FileChannel.open(folder.resolve(FILE), CREATE, WRITE);
        if (!tryLock(file)) {
            file.close();
            throw new LabException("brokers are running in " + folder + " already. Stop them, or choose another --data");
        }
        OwnerOnly.write(folder.resolve(SECRET_FILE), secret);
        listener = new ServerSocket(0, 8, InetAddress.getByName("127.0.0.1"));
        file.truncate(0).write(UTF_8.encode(listener.getLocalPort() + "\n"));
    }

    /** Performs one order after the other, until this port is closed. */
    public void serve(Receiver receiver) throws InterruptedException {
        while (!listener.isClosed()) {
            try (var sender = listener.accept()) {
                sender.setSoTimeout(READ_TIMEOUT_MS);
                var in = new DataInputStream(sender.getInputStream());
                var knowsSecret = in.readUTF().equals(secret);
                answer(in.readUTF(), knowsSecret ? receiver : ControlPort::refuse, sender);
            } catch (IOException senderIsGone) {
                // the brokers continue
            }
        }
    }

    private static String refuse(String order) {
        throw new LabException("the command was refused because " + SECRET_FILE + " does not belong to the running brokers");
    }

    private static void answer(String order, Receiver receiver, Socket sender) throws IOException, InterruptedException {
        var out = new DataOutputStream(sender.getOutputStream());
        String answer;
        var succeeded = false;
        try {
            answer = receiver.perform(order);
            succeeded = true;
        } catch (IOException | RuntimeException e) {
            answer = String.valueOf(e.getMessage());
        }
        out.writeBoolean(succeeded);
        out.write(answer.getBytes(UTF_8));
    }

    /**
     * Sends an order, and returns its answer. Empty if no brokers are running in this folder.
     *
     * @throws LabException if the order has failed
     */
    public static Optional<String> send(Path folder, String order) throws IOException {
        var port = portOf(folder.resolve(FILE));
        if (port.isEmpty()) {
            return Optional.empty();
        }
        var secret = Files.readString(folder.resolve(SECRET_FILE));
        try (var socket = new Socket("127.0.0.1", port.get())) {
            var out = new DataOutputStream(socket.getOutputStream());
            out.writeUTF(secret);
            out.writeUTF(order);
            var in = new DataInputStream(socket.getInputStream());
            var succeeded = in.readBoolean();
            var answer = new String(in.readAllBytes(), UTF_8);
            if (!succeeded) {
                throw new LabException(answer);
            }
            return Optional.of(answer);
        }
    }

    /** Returns true if a process takes orders for this folder. */
    public static boolean isOpen(Path folder) throws IOException {
        return portOf(folder.resolve(FILE)).isPresent();
    }

    private static Optional<Integer> portOf(Path path) throws IOException {
        if (!Files.exists(path)) {
            return Optional.empty();
        }
        try (var file = FileChannel.open(path, READ, WRITE)) {
            var text = ByteBuffer.allocate("65535\n".length());
            file.read(text);
            var port = UTF_8.decode(text.flip()).toString().strip();
            return tryLock(file) || !port.matches("\\d+") ? Optional.empty() : Optional.of(Integer.parseInt(port));
        }
    }

    private static boolean tryLock(FileChannel file) throws IOException {
        try {
            return file.tryLock(LOCKED_POSITION, 1, false) != null;
        } catch (OverlappingFileLockException heldByThisJvm) {
            return false;
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        file.close();
    }
}

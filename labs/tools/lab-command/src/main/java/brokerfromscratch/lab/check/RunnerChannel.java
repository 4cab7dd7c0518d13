package brokerfromscratch.lab.check;

import brokerfromscratch.brokers.machine.Processes;
import brokerfromscratch.lab.NotJudged;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.io.Serializable;
import java.net.SocketTimeoutException;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Our end of the connection to a {@link Runner}. Each message is its length and then a serialized {@link RunnerMessage}.
 *
 * <p>The code in that process can send what it likes. So only our records and lists are read, and only a limited amount.
 */
final class RunnerChannel {

    /** For all answers to one request. */
    private static final int MOST_BYTES = 32 << 20;
    private static final ObjectInputFilter PLAIN_DATA = ObjectInputFilter.Config.createFilter(
        "maxdepth=12;maxarray=1000000;maxrefs=1000000;brokerfromscratch.lab.check.*;brokerfromscratch.lab.rules.*;"
            + "java.lang.Enum;java.lang.Object;java.lang.String;java.util.ArrayList;java.util.CollSer;"
            + "java.util.ImmutableCollections$List*;!*");
    private static final byte[] END = {};

    private final ObjectOutputStream requests;
    private final BlockingQueue<byte[]> messages = new LinkedBlockingQueue<>();
    private final AtomicLong bytesLeft = new AtomicLong(MOST_BYTES);

    RunnerChannel(InputStream from, OutputStream to) throws IOException {
        requests = new ObjectOutputStream(to);
        Processes.readInBackground(() -> read(new DataInputStream(new BufferedInputStream(from))));
    }

    /** Writes a message at the runner's end. */
    static void write(RunnerMessage message, DataOutputStream out) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var objects = new ObjectOutputStream(bytes)) {
            objects.writeObject(message);
        }
        out.writeInt(bytes.size());
        bytes.writeTo(out);
        out.flush();
    }

    private void read(DataInputStream in) throws IOException {
        try {
            for (var size = in.readInt(); size > 0 && bytesLeft.addAndGet(-size) >= 0; size = in.readInt()) {
                messages.add(in.readNBytes(size));
            }
        } finally {
            messages.add(END);
        }
    }

    void ask(Serializable request) throws IOException {
        bytesLeft.set(MOST_BYTES);
        requests.writeObject(request);
        requests.reset();                           // or both ends would keep every request
        requests.flush();
    }

    /** As {@link RunnerProcess#next}. */
    RunnerMessage next(long patienceMs) throws IOException {
        var bytes = nextBytes(patienceMs == 0 ? Long.MAX_VALUE : patienceMs);
        if (bytes == null) {
            throw new SocketTimeoutException();
        }
        if (bytes == END) {
            messages.add(END);
            throw new IOException("the process has ended, or has sent too much");
        }
        try (var objects = new ObjectInputStream(new ByteArrayInputStream(bytes))) {
            objects.setObjectInputFilter(PLAIN_DATA);
            return (RunnerMessage) objects.readObject();
        } catch (ClassNotFoundException | ClassCastException e) {
            throw new IOException(e);
        }
    }

    private byte[] nextBytes(long patienceMs) {
        try {
            return messages.poll(patienceMs, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new NotJudged("the run was interrupted");
        }
    }
}

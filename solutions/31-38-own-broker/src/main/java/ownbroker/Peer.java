package ownbroker;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import org.apache.kafka.common.utils.Utils;

/** Talks to one other node. It never holds the lock while it waits for that node. */
record Peer(int id, InetSocketAddress address, Raft raft) implements Runnable {
    private static final int TIMEOUT_MS = 2_000;
    private static final int RETRY_MS = 100;

    @Override
    public void run() {
        while (true) {
            try (var socket = new Socket()) {
                // A name can appear later, or move to another machine, so we look it up again.
                var current = new InetSocketAddress(address.getHostString(), address.getPort());
                socket.connect(current, TIMEOUT_MS);
                socket.setSoTimeout(TIMEOUT_MS);
                socket.setTcpNoDelay(true);
                exchangeMessages(socket);
            } catch (EOFException | SocketException | SocketTimeoutException unreachable) {
                Utils.sleep(RETRY_MS);
            } catch (IOException e) {
                System.err.println("Cannot talk to node " + id + ": " + e);
                Utils.sleep(TIMEOUT_MS);
            }
        }
    }

    private void exchangeMessages(Socket socket) throws IOException {
        var in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        var out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
        while (true) {
            var message = raft.nextFor(id);
            Frames.write(out, message.toBytes());
            raft.onAnswer(message, Message.decode(Frames.read(in)));
        }
    }
}

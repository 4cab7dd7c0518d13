package ownbroker;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import org.apache.kafka.common.utils.Utils;

/** Talks to one other node. It never holds the lock while it waits for that node. */
record Peer(int id, InetSocketAddress address, Raft raft) implements Runnable {
    private static final int TIMEOUT_MS = 2_000;
    private static final int RETRY_MS = 100;

    @Override
    public void run() {
        while (true) {
            try (var socket = new Socket()) {
                socket.connect(address, TIMEOUT_MS);
                socket.setSoTimeout(TIMEOUT_MS);
                socket.setTcpNoDelay(true);
                exchangeMessages(socket);
            } catch (IOException unreachable) {
                Utils.sleep(RETRY_MS);
            }
        }
    }

    private void exchangeMessages(Socket socket) throws IOException {
        var in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        var out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
        while (true) {
            var message = raft.nextFor(id);
            Frames.write(out, message.toBytes());
            raft.onAnswer(message, Message.parse(Frames.read(in)));
        }
    }
}

// since::36
package ownbroker;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Talks to one other node, in a thread of its own. It never holds the lock while it waits for that node, which may hang. */
record Peer(int id, InetSocketAddress address, Raft raft) implements Runnable {
    private static final int TIMEOUT_MS = 2_000;
    private static final int RETRY_MS = 100;

    // tag::run[]
    @Override
    public void run() {
        while (true) {
            try (var socket = new Socket()) {
                socket.connect(address, TIMEOUT_MS);
                socket.setSoTimeout(TIMEOUT_MS);
                socket.setTcpNoDelay(true);
                var in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
                var out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
                while (true) {
                    var message = raft.nextFor(id);
                    Server.writeFrame(out, message.toBytes());
                    raft.onAnswer(message, Message.parse(Server.readFrame(in)));
                }
            } catch (IOException unreachable) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(RETRY_MS));
            }
        }
    }
    // end::run[]
}

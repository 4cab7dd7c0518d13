package ownbroker;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;

/**
 * Answers frames: four bytes with a length, and then so many bytes. Each connection has a thread, which reads the next request
 * only after it has answered the last one. So responses are in the order of the requests, and a request can simply wait.
 */
final class Server {
    private static final int MAX_FRAME_BYTES = 100 * 1024 * 1024;

    interface Handler {
        /** Returns the response, or null if this request has none. */
        byte[] answer(byte[] request) throws IOException;
    }

    private Server() {
    }

    static void start(InetSocketAddress address, Handler handler) throws IOException {
        var listener = new ServerSocket();
        listener.bind(address);
        new Thread(() -> accept(listener, handler), "accept " + address.getPort()).start();
    }

    private static void accept(ServerSocket listener, Handler handler) {
        while (true) {
            try {
                var socket = listener.accept();
                new Thread(() -> serve(socket, handler), "connection " + socket.getPort()).start();
            } catch (IOException e) {
                System.err.println("A connection was not accepted: " + e);
            }
        }
    }

    // tag::serve[]
    private static void serve(Socket socket, Handler handler) {
        try (socket) {
            socket.setTcpNoDelay(true);
            var in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
            var out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
            while (true) {
                var response = handler.answer(readFrame(in));
                if (response != null) {
                    writeFrame(out, response);
                }
            }
        } catch (IOException disconnected) {
            // Clients come and go. Any other exception also closes the socket, and the thread prints it.
        }
    }
    // end::serve[]

    // tag::frames[]
    static byte[] readFrame(DataInputStream in) throws IOException {
        var length = in.readInt();
        if (length < 0 || length > MAX_FRAME_BYTES) {
            throw new IllegalArgumentException("a frame cannot have " + length + " bytes");
        }
        var frame = new byte[length];
        in.readFully(frame);
        return frame;
    }
    // end::frames[]

    static void writeFrame(DataOutputStream out, byte[] frame) throws IOException {
        out.writeInt(frame.length);
        out.write(frame);
        out.flush();
    }
}

package ownbroker;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;

/** Accepts connections, and gives each one a thread that answers its requests in order. */
final class Server {
    interface Handler {
        /** Returns the response, or null if this request has none. */
        byte[] answer(byte[] request) throws IOException;
    }

    static void start(InetSocketAddress address, Handler handler) throws IOException {
        var listener = new ServerSocket();
        listener.bind(address);
        new Thread(() -> accept(listener, handler)).start();
    }

    private static void accept(ServerSocket listener, Handler handler) {
        while (true) {
            try {
                var socket = listener.accept();
                new Thread(() -> serve(socket, handler)).start();
            } catch (IOException e) {
                System.err.println("A connection was not accepted: " + e);
            }
        }
    }

    private static void serve(Socket socket, Handler handler) {
        try (socket) {
            socket.setTcpNoDelay(true);
            var in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
            var out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
            while (true) {
                var response = handler.answer(Frames.read(in));
                if (response != null) {
                    Frames.write(out, response);
                }
            }
        } catch (EOFException | SocketException e) {
            // The client has closed the connection.
        } catch (IOException | RuntimeException e) {
            e.printStackTrace();
        }
    }
}

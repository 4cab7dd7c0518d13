package ownbroker;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;

/** Reads and writes frames: four bytes with a length, and then that many bytes. */
final class Frames {
    private static final int MAX_BYTES = 100 * 1024 * 1024;

    /** Returns the next frame without its length. Throws if it is impossible or incomplete. */
    static byte[] read(DataInputStream in) throws IOException {
        var length = in.readInt();
        if (length < 0 || length > MAX_BYTES) {
            throw new IOException("a frame cannot have " + length + " bytes");
        }
        var frame = in.readNBytes(length);
        if (frame.length < length) {
            throw new EOFException();
        }
        return frame;
    }

    static void write(DataOutputStream out, byte[] frame) throws IOException {
        out.writeInt(frame.length);
        out.write(frame);
        out.flush();
    }
}

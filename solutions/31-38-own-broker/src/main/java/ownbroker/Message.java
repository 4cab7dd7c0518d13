package ownbroker;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import org.apache.kafka.common.Node;

/** What one node sends to another, or its answer. It has the sender's address for clients. */
record Message(Kind kind, Node sender, int term, Excerpt excerpt) {
    /** A follower sends HELLO, a candidate VOTE, and a leader APPEND. The answer is YES or NO. */
    enum Kind { HELLO, VOTE, APPEND, YES, NO }

    static Message parse(byte[] bytes) throws IOException {
        var in = new DataInputStream(new ByteArrayInputStream(bytes));
        var kind = Kind.valueOf(in.readUTF());
        var sender = new Node(in.readInt(), in.readUTF(), in.readInt());
        return new Message(kind, sender, in.readInt(), Excerpt.readFrom(in));
    }

    byte[] toBytes() throws IOException {
        var bytes = new ByteArrayOutputStream();
        var out = new DataOutputStream(bytes);
        out.writeUTF(kind.name());
        out.writeInt(sender.id());
        out.writeUTF(sender.host());
        out.writeInt(sender.port());
        out.writeInt(term);
        excerpt.writeTo(out);
        return bytes.toByteArray();
    }

    /** Parses a message. If it is too short, the error does not look like a closed connection. */
    static Message decode(byte[] bytes) throws IOException {
        try {
            return parse(bytes);
        } catch (IOException | IllegalArgumentException e) {
            throw new IOException("a message is damaged, or parse does not match toBytes", e);
        }
    }
}

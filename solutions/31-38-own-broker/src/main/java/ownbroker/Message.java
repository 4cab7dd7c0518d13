// since::36
package ownbroker;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import org.apache.kafka.common.Node;

/**
 * What one node sends to another, and the answer. Each message has the sender's address for clients, because the settings have
 * only the addresses at which the nodes reach each other.
 */
// before::37 record Message(Kind kind, Node sender, int term) {
record Message(Kind kind, Node sender, int term, Excerpt excerpt) { // since::37
    /** A follower sends HELLO, a candidate VOTE, and a leader APPEND, which is also its heartbeat. The answer is YES or NO. */
    enum Kind { HELLO, VOTE, APPEND, YES, NO }

    static Message parse(byte[] bytes) throws IOException {
        var in = new DataInputStream(new ByteArrayInputStream(bytes));
        var kind = Kind.valueOf(in.readUTF());
        var sender = new Node(in.readInt(), in.readUTF(), in.readInt());
        // before::37 return new Message(kind, sender, in.readInt());
        return new Message(kind, sender, in.readInt(), Excerpt.readFrom(in)); // since::37
    }

    byte[] toBytes() throws IOException {
        var bytes = new ByteArrayOutputStream();
        var out = new DataOutputStream(bytes);
        out.writeUTF(kind.name());
        out.writeInt(sender.id());
        out.writeUTF(sender.host());
        out.writeInt(sender.port());
        out.writeInt(term);
        excerpt.writeTo(out); // since::37
        return bytes.toByteArray();
    }
}

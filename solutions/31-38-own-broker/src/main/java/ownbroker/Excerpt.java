package ownbroker;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * A part of the sender's journal. It may have no entries, and then only marks a place.
 *
 * @param start      the index of the first entry
 * @param termBefore the term of the entry before that one
 * @param committed  how many entries of the whole journal are committed
 */
record Excerpt(int start, int termBefore, int committed, List<Entry> entries) {
    int end() {
        return start + entries.size();
    }

    void writeTo(DataOutputStream out) throws IOException {
        out.writeInt(start);
        out.writeInt(termBefore);
        out.writeInt(committed);
        out.writeInt(entries.size());
        for (var entry : entries) {
            out.writeInt(entry.term());
            Frames.write(out, entry.request());
        }
    }

    static Excerpt readFrom(DataInputStream in) throws IOException {
        var excerpt = new Excerpt(in.readInt(), in.readInt(), in.readInt(), new ArrayList<>());
        for (int left = in.readInt(); left > 0; left--) {
            excerpt.entries.add(new Entry(in.readInt(), Frames.read(in)));
        }
        return excerpt;
    }
}

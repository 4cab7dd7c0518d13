package brokerfromscratch.testkit.story;

import java.util.regex.Pattern;

/**
 * One line of a simulation's trace, split into its parts: {@code "12.340000 ms n1 send 10.0.0.1:9092-… 87 crc 0a1b2c3d"}.
 *
 * @param subject a file, a connection or a sentence; with the number of bytes, if there is one
 * @param message the content of a frame in words, which is empty at its arrival; null if the frame has none
 */
record TraceLine(String ms, String node, String kind, String subject, String message) {
    private static final Pattern SHAPE = Pattern.compile("\\s*([0-9.,]+) ms {2}(\\S+)\\s+(\\S+) +(.*)");
    private static final Pattern AMOUNT = Pattern.compile(" {2}(\\d+)( {2}crc [0-9a-f]{8})?$");

    TraceLine(String ms, String node, String kind, String subject) {
        this(ms, node, kind, subject, null);
    }

    static TraceLine parse(String line) {
        var parts = SHAPE.matcher(line);
        if (!parts.matches()) {
            return new TraceLine("", "story", "note", line.strip());
        }
        var subject = parts.group(4).strip();
        if (parts.group(3).equals("note") && subject.startsWith(SimulatedStage.MESSAGE)) {
            var message = subject.substring(SimulatedStage.MESSAGE.length()).split(" ", 2);
            return new TraceLine(parts.group(1), parts.group(2), "message", message[0], message[1]);
        }
        var end = parts.group(3).equals("note") && subject.startsWith(SimulatedStage.END);
        return new TraceLine(parts.group(1), parts.group(2), end ? "end" : parts.group(3),
                end ? subject.substring(SimulatedStage.END.length()) : subject);
    }

    TraceLine saying(String words) {
        return new TraceLine(ms, node, kind, subject, words);
    }

    /** Returns true for a message that the story itself has reported. It has no frame. */
    boolean isMessage() {
        return kind.equals("message");
    }

    /** Returns the host to which a frame is sent, or the node. */
    String receiver() {
        return isMessage() ? subject : subject.split("[-:]", 4)[2];
    }

    boolean isSend() {
        return kind.equals("send");
    }

    boolean isArrival() {
        return kind.equals("frame");
    }

    /**
     * Returns a key that is equal for the sending and the arrival of a frame: both ports, in the sender's order, and the
     * bytes.
     */
    String frameKey() {
        var ends = subject.split("[- ]", 4);             // local-remote-number  bytes  crc
        if (ends.length < 4) {
            return subject;
        }
        return (isSend() ? ends[0] + ">" + ends[1] : ends[1] + ">" + ends[0]) + " " + ends[3];
    }

    /** Returns the text for the diagram, without the word "note" and without the checksum. */
    String inWords() {
        return message != null ? message : kind.equals("note") || kind.equals("end") ? subject
                : (kind + " " + AMOUNT.matcher(subject).replaceFirst(", $1 bytes")).strip();
    }
}

package brokerfromscratch.lab.classroom.platforms;

import brokerfromscratch.lab.classroom.common.TextFiles;
import java.util.Objects;
import java.util.Optional;

/**
 * Who has sent a file, according to the name that a learning platform gives it in a bulk download. For a team, that's the
 * team's name.
 *
 * @param id        in Canvas, that of the user. Moodle has another one in each assignment, or that of the group
 * @param upload    Canvas's id of the file; otherwise empty
 * @param anonymous true if the name is only a word such as "Participant"
 */
public record Sender(Platform platform, String name, String id, boolean late, String upload, boolean anonymous) {
    public static final Sender NONE = new Sender(Platform.NONE, "", "", false, "", false);

    public enum Platform { NONE, MOODLE, CANVAS }

    /** Grade books before schema 3 lack the last two. */
    public Sender {
        upload = Objects.requireNonNullElse(upload, "");
        anonymous |= platform == Platform.CANVAS ? name.equals(Canvas.ANONYMOUS) : Moodle.ANONYMOUS.contains(name);
    }

    /** @param file the name of a file or folder, without its path */
    public static Optional<Sender> of(String file) {
        var name = TextFiles.inOneLine(file, Integer.MAX_VALUE);
        return Moodle.senderOf(name).or(() -> Canvas.senderOf(name));
    }

    /** Returns {@code First Last_17}, which is unique in one download. */
    public String label() {
        return id.isEmpty() ? name : name + "_" + id;
    }
}

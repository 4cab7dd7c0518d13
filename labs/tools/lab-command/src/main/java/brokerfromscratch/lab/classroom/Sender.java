package brokerfromscratch.lab.classroom;

import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Who has sent a file, according to the name that a learning platform gives it in a bulk download.
 *
 * <pre>
 *   Moodle   First Last_17_assignsubmission_file/FILE         older versions end the folder with an underscore
 *            First Last_17_assignsubmission_file_FILE         a download without folders
 *            First Last_17_assignsubmission_onlinetext/FILE   the same person, with another kind of submission
 *   Canvas   lastfirst_17_4711_FILE                           4711 is the id of the file
 *            lastfirst_LATE_17_text.html                      or link.html
 *            anon_aB3x9_4711_FILE                             anonymous grading
 * </pre>
 *
 * <p>The sources are {@code mod/assign/classes/downloader.php} in moodle/moodle and {@code lib/content_zipper.rb} in
 * instructure/canvas-lms. For a team, both use its name.
 *
 * @param id in Canvas, that of the user. Moodle has another one in each assignment (its table {@code assign_user_mapping})
 */
record Sender(Platform platform, String name, String id, boolean late) {
    static final Sender NONE = new Sender(Platform.NONE, "", "", false);

    private static final String ANONYMOUS = "anon";
    private static final Pattern MOODLE = Pattern.compile("(?<name>.+?)(_(?<id>\\d+))?_assignsubmission_[a-z0-9]+(_.*)?");
    private static final Pattern CANVAS = Pattern.compile(
        "(?!(lab|week)\\d*_|hand-in)((?<name>[-\\p{L}\\p{M}\\p{N}_&&\\P{Lu}]+?)_)??"
        + "(?<late>(LATE|late)_)?(?<id>[1-9]\\d*|anon_\\p{Alnum}+)_([1-9]\\d*_.+|(text|link)\\.html)");

    enum Platform { NONE, MOODLE, CANVAS }

    /** @param file the name of a file or folder, without its path */
    static Optional<Sender> of(String file) {
        var name = TextFiles.inOneLine(file, Integer.MAX_VALUE);
        var moodle = MOODLE.matcher(name);
        if (moodle.matches()) {
            var id = Objects.toString(moodle.group("id"), "");                  // the default team has none
            return Optional.of(new Sender(Platform.MOODLE, moodle.group("name"), id, false));
        }
        var canvas = CANVAS.matcher(name);
        return !canvas.matches() ? Optional.empty() : Optional.of(new Sender(Platform.CANVAS,
            Objects.toString(canvas.group("name"), ANONYMOUS), canvas.group("id").replaceFirst("^anon_", ""),
            canvas.group("late") != null));
    }

    /** Returns {@code First Last_17}, which is unique in one download. */
    String label() {
        return id.isEmpty() ? name : name + "_" + id;
    }

    boolean hidesName() {
        return name.equals(platform == Platform.CANVAS ? ANONYMOUS : "Participant");
    }
}

package brokerfromscratch.recording;

/**
 * A possible answer to a question of a recording.
 *
 * @param why what a reader who chooses it is told: why it is right, or what it overlooks. Names are between backticks
 */
public record Choice(String text, boolean isRight, String why) {
    public static Choice right(String text, String why) {
        return new Choice(text, true, why);
    }

    public static Choice wrong(String text, String why) {
        return new Choice(text, false, why);
    }
}

package brokerfromscratch.lab.classroom.deciding;

/** What the instructor has said about an option that has two forms, such as {@code --homework} and {@code --no-homework}. */
public enum Choice {
    YES, NO, NOT_MADE;

    public static Choice of(boolean isYes) {
        return isYes ? YES : NO;
    }

    /** Returns the choice, or the earlier one if this run makes none. */
    public boolean orElse(boolean earlier) {
        return this == NOT_MADE ? earlier : this == YES;
    }
}

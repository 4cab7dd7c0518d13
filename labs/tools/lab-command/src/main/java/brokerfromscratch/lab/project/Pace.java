package brokerfromscratch.lab.project;

import brokerfromscratch.lab.WrongUse;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** How much of the small broker a learner writes. Files have the {@link #word}. */
public enum Pace {
    TASKS("task by task", "you write its rules, and we supply the rest"),
    LINES("line by line", "you also type the rest, from the book"),
    DESIGN("with your own design", "you get only the requirements");

    private final String title;
    private final String meaning;

    Pace(String title, String meaning) {
        this.title = title;
        this.meaning = meaning;
    }

    public static Optional<Pace> of(String wordOrNull) {
        return Stream.of(values()).filter(pace -> pace.word().equalsIgnoreCase(wordOrNull)).findFirst();
    }

    public static Pace named(String typed) {
        return of(typed).orElseThrow(() -> new WrongUse("there is no pace '%s'. The paces: tasks, lines, design"
            .formatted(typed)));
    }

    /** Returns the word after {@code --pace}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    public String title() {
        return title;
    }

    public String meaning() {
        return meaning;
    }
}

package brokerfromscratch.playground.replication;

import java.util.Locale;

/** What a {@link Move} does. */
enum Action {
    SEND,
    /** These three lose the next message of their kind, whenever it is sent. */
    LOSE_RECORD, LOSE_COPY, LOSE_RESPONSE,
    KILL, POWER, START, PAUSE, RESUME, ISOLATE, REJOIN,
    CUT, HEAL,
    /** Loses a message that is on its way. */
    DROP;

    /** Returns the word in an address. Links contain it, so a constant must keep its name. */
    String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the action that this one repairs, or else this one. */
    Action fault() {
        return switch (this) {
            case START -> KILL;
            case RESUME -> PAUSE;
            case REJOIN -> ISOLATE;
            case HEAL -> CUT;
            default -> this;
        };
    }

    boolean isRepair() {
        return fault() != this;
    }
}

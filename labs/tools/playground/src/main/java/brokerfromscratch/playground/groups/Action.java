package brokerfromscratch.playground.groups;

import java.util.Locale;

/** What a {@link Move} does. */
enum Action {
    SEND,
    /** Sends several records with one key. */
    BURST,
    ADD_PARTITION,
    START, STOP, CRASH, SLOW, FAST;

    /** Returns the word in an address. Links contain it, so a constant must keep its name. */
    String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    boolean sends() {
        return this == SEND || this == BURST;
    }
}

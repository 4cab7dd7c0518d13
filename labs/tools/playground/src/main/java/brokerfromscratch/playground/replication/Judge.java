package brokerfromscratch.playground.replication;

import brokerfromscratch.playground.game.Words;

/** Decides whether a goal is reached, and explains why or why not. */
interface Judge {
    /**
     * @param facts what has happened in this game, whoever has written the broker
     * @param rule  the rule of our broker that explains it, or empty
     */
    record Finding(String title, String facts, String rule, String inKafka) {
        static final Finding NOTHING = new Finding("", "");

        Finding(String facts, String rule) {
            this("", facts, rule, "");
        }

        Finding after(String earlier) {
            return new Finding(title, Words.text(earlier, facts), rule, inKafka);
        }

        Finding withKafka(String difference) {
            return new Finding(title, facts, rule, difference);
        }
    }

    boolean isReached(GameHistory facts);

    /** Explains the game at the moment of the win, or when nothing more happens without a move. */
    Finding explain(GameHistory facts);
}

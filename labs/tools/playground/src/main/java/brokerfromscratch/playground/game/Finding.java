package brokerfromscratch.playground.game;

import brokerfromscratch.playground.game.Board.Verdict;
import java.util.Optional;

/**
 * What a {@link Goal} has found out about a game.
 *
 * @param title   empty for the usual one
 * @param facts   what has happened in this game, whoever has written the broker
 * @param rule    the rule of our broker that explains it, or advice that rests on such a rule, or empty
 * @param inKafka what would differ on Apache Kafka, or empty
 */
public record Finding(boolean isReached, String title, String facts, String rule, String inKafka) {
    /** There is nothing to explain, for example because the reader has not tried anything yet. */
    public static final Finding NOTHING = missed();

    public static Finding reached(String... facts) {
        return missed(facts).asReached();
    }

    public static Finding missed(String... facts) {
        return new Finding(false, "", Words.text(facts), "", "");
    }

    public Finding asReached() {
        return new Finding(true, title, facts, rule, inKafka);
    }

    /** Returns this miss for a game that no further move can win. The reason replaces its advice. */
    public Finding asDeadEnd(String reason) {
        return withTitle("This game can no longer be won.").withRule(reason + " Undo, or start again.");
    }

    public Finding withTitle(String other) {
        return new Finding(isReached, other, facts, rule, inKafka);
    }

    /** Returns this finding with one more sentence at the start of its facts. */
    public Finding beginningWith(String sentence) {
        return new Finding(isReached, title, Words.text(sentence, facts), rule, inKafka);
    }

    public Finding withRule(String other) {
        return new Finding(isReached, title, facts, other, inKafka);
    }

    public Finding withKafka(String difference) {
        return new Finding(isReached, title, facts, rule, difference);
    }

    public boolean isEmpty() {
        return text().isEmpty();
    }

    public String text() {
        return Words.text(facts, rule);
    }

    public Optional<Verdict> verdict() {
        return isEmpty() ? Optional.empty() : Optional.of(new Verdict(title, text(), inKafka));
    }
}

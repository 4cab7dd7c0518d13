package brokerfromscratch.playground.groups;

import brokerfromscratch.playground.game.Words;
import java.util.ArrayList;
import java.util.List;

/** The sentences of one second. If they are too long for the page together, the least important ones are left out. */
final class News {
    private static final int MOST_LETTERS = 170;

    /** From the least important to the most important. */
    enum Weight { ROUTINE, DETAIL, CHANGE, DAMAGE }

    private record Sentence(Weight weight, String text) {
        /** Returns "Consumer 1" if the sentence begins with that consumer, or else an empty text. */
        String subject() {
            return text.startsWith("Consumer ") ? text.substring(0, "Consumer 1".length()) : "";
        }
    }

    private final List<Sentence> sentences = new ArrayList<>();

    void add(Weight weight, String text) {
        sentences.add(new Sentence(weight, Words.capital(text)));
    }

    /** Returns false if all is routine. A second without news is major, because the reader may have to act within a few. */
    boolean isMajor() {
        return sentences.isEmpty() || sentences.stream().anyMatch(each -> each.weight != Weight.ROUTINE);
    }

    String text() {
        var kept = new ArrayList<>(sentences);
        while (joined(kept).length() > MOST_LETTERS && kept.size() > 1) {
            kept.remove(kept.stream().reduce(News::lessImportant).orElseThrow());
        }
        return joined(kept);
    }

    private static Sentence lessImportant(Sentence earlier, Sentence later) {
        return earlier.weight.compareTo(later.weight) < 0 ? earlier : later;
    }

    /** Joins sentences. If two in a row are about the same consumer, the second begins with "It". */
    private static String joined(List<Sentence> sentences) {
        var texts = new ArrayList<String>();
        var subject = "";
        for (var sentence : sentences) {
            var hasSameSubject = !subject.isEmpty() && sentence.subject().equals(subject);
            texts.add(hasSameSubject ? "It" + sentence.text.substring(subject.length()) : sentence.text);
            subject = sentence.subject();
        }
        return String.join(" ", texts);
    }
}

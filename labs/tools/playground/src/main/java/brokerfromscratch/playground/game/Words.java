package brokerfromscratch.playground.game;

import java.util.Collection;
import java.util.stream.Stream;

/** Small parts of sentences. */
public final class Words {
    private Words() {}

    /** Returns "nothing", "a", "a and b", or "a, b and c". */
    public static String listed(Collection<?> items) {
        var texts = items.stream().map(String::valueOf).toList();
        return switch (texts.size()) {
            case 0 -> "nothing";
            case 1 -> texts.get(0);
            default -> String.join(", ", texts.subList(0, texts.size() - 1)) + " and " + texts.get(texts.size() - 1);
        };
    }

    /** Returns "1 record" or "2 records". */
    public static String counted(int count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }

    public static String partitions(Collection<Integer> ids) {
        return numbered("partition", ids);
    }

    public static String consumers(Collection<Integer> ids) {
        return numbered("consumer", ids);
    }

    public static String brokers(Collection<Integer> ids) {
        return numbered("broker", ids);
    }

    /** Returns the brokers with the right form of a verb: "broker 1 has", or "brokers 1 and 2 have". */
    public static String brokers(Collection<Integer> ids, String singular, String plural) {
        return brokers(ids) + " " + (ids.size() > 1 ? plural : singular);
    }

    private static String numbered(String noun, Collection<Integer> ids) {
        return switch (ids.size()) {
            case 0 -> "no " + noun;
            case 1 -> noun + " " + listed(ids);
            default -> noun + "s " + listed(ids);
        };
    }

    /** Joins the sentences that are not empty, each with a capital letter. */
    public static String text(String... sentences) {
        return String.join(" ", Stream.of(sentences).filter(each -> !each.isEmpty()).map(Words::capital).toList());
    }

    public static String capital(String text) {
        return Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }
}

package brokerfromscratch.book.scenes;

import brokerfromscratch.recording.Scene;
import java.util.ArrayList;
import java.util.List;

/**
 * A scene of one broker and its clients.
 *
 * @param above   at most one card above the clients, for a coordinator, which no record passes
 * @param clients side by side
 * @param parts   of the broker, one below the other
 * @param arrows  for each client, at most one to the card above it, and one to a part
 */
public record Cards(List<Card> above, List<Card> clients, List<Card> parts, List<Arrow> arrows) implements Scene {
    public Cards(List<Card> clients, List<Card> parts, List<Arrow> arrows) {
        this(List.of(), clients, parts, arrows);
    }

    /** Where a message goes. */
    public enum Way { REQUEST, RESPONSE, LOST_RESPONSE }

    /**
     * A message between the broker and the client of this name.
     *
     * @param peer the name of the card at its other end, or empty for the broker as a whole
     */
    public record Arrow(String client, Way way, String text, String peer) {
        public Arrow(String client, Way way, String text) {
            this(client, way, text, "");
        }

        @Override
        public String toString() {
            return switch (way) {
                case REQUEST -> "from ";
                case RESPONSE -> "to ";
                case LOST_RESPONSE -> "lost on the way to ";
            } + client + (peer.isEmpty() ? "" : way == Way.REQUEST ? " to " : " from ") + peer + ": " + text;
        }
    }

    List<Card> all() {
        var all = new ArrayList<>(above);
        all.addAll(clients);
        all.addAll(parts);
        return all;
    }

    @Override
    public List<String> facts() {
        var facts = new ArrayList<String>();
        all().forEach(card -> facts.addAll(card.facts()));
        arrows.forEach(arrow -> facts.add(arrow.toString()));
        return facts;
    }

    @Override
    public String svg(Scene before) {
        var picture = new CardsPicture(this, (Cards) before);
        return picture.draw(picture.height(), facts()).raw("</svg>").toString();
    }
}

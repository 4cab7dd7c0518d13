package brokerfromscratch.playground;

import brokerfromscratch.playground.Address.Unplayable;

/**
 * Answers the requests of the page. The answer depends on the request alone. The last game is kept only so that one more move
 * does not need to play all earlier ones again. Not thread-safe.
 */
public final class Playground {
    private static final String FILM = "film&";

    private Game game;

    /**
     * Plays a game, and returns what the page shows of it, as JSON. An exception of a broker is not caught.
     *
     * @param request the text of an {@link Address}; after {@code film&}, the answer has the pictures of its steps. If it cannot
     *                be played, the answer has only the field {@code error}
     */
    public String answer(String request) {
        try {
            var address = Address.parse(request);
            var played = game != null && address.continues(game.address()) ? game : new Game(address);
            game = null;                                   // stays so if a broker throws
            address.moves().subList(played.address().moves().size(), address.moves().size()).forEach(played::play);
            game = played;
            return new Answer(played).json(request.startsWith(FILM));
        } catch (Unplayable e) {
            return new Json().put("error", e.getMessage()).toString();
        }
    }
}

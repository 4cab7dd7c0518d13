package brokerfromscratch.playground.game;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Everything that determines a game, as it stands in the address of the page: {@code
 * challenge=acks-1&seed=7&acks=all&moves=send,step3,kill-1,wait}. Only the first part is required, and it picks the board.
 */
public record Address(Challenge challenge, long seed, Map<String, String> settings, List<String> moves) {
    public static final int MOST_LETTERS = 8_000;
    private static final long USUAL_SEED = 1;

    /** Thrown for an address that cannot be played. Its message is for the reader, and never repeats what was in the address. */
    public static final class Unplayable extends RuntimeException {
        private static final long serialVersionUID = 1;

        Unplayable(String why) {
            super(why);
        }
    }

    /** Returns the start of a challenge. */
    public static Address of(Challenge challenge) {
        var settings = new TreeMap<String, String>();
        challenge.settings().forEach(setting -> settings.put(setting.key(), setting.usual()));
        return new Address(challenge, USUAL_SEED, settings, List.of());
    }

    public static Address parse(String text, Function<String, Optional<Challenge>> named) {
        if (text.length() > MOST_LETTERS) {
            throw new Unplayable("This address is longer than " + MOST_LETTERS + " characters.");
        }
        var fields = new TreeMap<String, String>();
        for (var field : text.split("&")) {
            var equals = field.indexOf('=');
            fields.put(field.substring(0, Math.max(0, equals)), field.substring(equals + 1));
        }
        var challenge = named.apply(fields.getOrDefault("challenge", ""))
            .orElseThrow(() -> new Unplayable("This address names no challenge that this book has."));
        var seed = fields.containsKey("seed") ? number(fields.get("seed"), 9) : USUAL_SEED;
        return new Address(challenge, seed, settings(challenge, fields), moves(challenge, fields.getOrDefault("moves", "")));
    }

    private static Map<String, String> settings(Challenge challenge, Map<String, String> fields) {
        var address = of(challenge);
        for (var setting : challenge.settings()) {
            var value = fields.get(setting.key());
            if (value != null && !setting.choices().contains(value)) {
                throw new Unplayable(
                    "In this address, " + setting.key() + " must be " + String.join(" or ", setting.choices()) + ".");
            }
            if (value != null) {
                address = address.with(setting.key(), value);
            }
        }
        return address.settings;
    }

    static List<String> moves(Challenge challenge, String words) {
        var moves = new ArrayList<String>();
        for (var word : words.split(",")) {
            if (Game.isTime(word) || challenge.inWords(word).isPresent()) {
                moves.add(word);
            } else if (word.startsWith(Game.STEP)) {
                moves.addAll(Collections.nCopies(number(word.substring(Game.STEP.length()), 3), Game.STEP));
            } else if (!word.isEmpty()) {
                throw new Unplayable("This address has a move that does not exist.");
            }
        }
        return moves;
    }

    private static int number(String digits, int most) {
        if (digits.isEmpty() || digits.length() > most || !digits.chars().allMatch(digit -> digit >= '0' && digit <= '9')) {
            throw new Unplayable("This address has something else where a number of up to " + most + " digits belongs.");
        }
        return Integer.parseInt(digits);
    }

    public Address with(List<String> others) {
        return new Address(challenge, seed, settings, List.copyOf(others));
    }

    public Address with(String key, String value) {
        return new Address(challenge, seed, challenge.with(settings, key, value), moves);
    }

    /** Returns true if this game is {@code earlier} with any number of further moves. */
    public boolean continues(Address earlier) {
        return challenge == earlier.challenge && seed == earlier.seed && settings.equals(earlier.settings)
            && moves.size() >= earlier.moves.size() && moves.subList(0, earlier.moves.size()).equals(earlier.moves);
    }

    /** The moves come last, so the page makes another one by appending a comma and its word. */
    @Override
    public String toString() {
        var text = new StringBuilder("challenge=" + challenge.name() + "&seed=" + seed);
        for (var setting : challenge.settings()) {
            if (!settings.get(setting.key()).equals(setting.usual())) {
                text.append('&').append(setting.key()).append('=').append(settings.get(setting.key()));
            }
        }
        return text.append("&moves=").append(String.join(",", words())).toString();
    }

    /** Returns the moves, with three steps in a row as {@code step3}. */
    private List<String> words() {
        var words = new ArrayList<String>();
        var stepsInRow = 0;
        for (var move : moves) {
            stepsInRow = move.equals(Game.STEP) ? stepsInRow + 1 : 0;
            if (stepsInRow > 1) {
                words.set(words.size() - 1, Game.STEP + stepsInRow);
            } else {
                words.add(move);
            }
        }
        return words;
    }
}

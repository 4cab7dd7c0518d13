package brokerfromscratch.playground;

import brokerfromscratch.playground.Setup.Option;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Everything that determines a game, as it stands in the address of the page: {@code
 * challenge=acks-1&seed=7&acks=all&moves=send,step3,kill-1,wait}. Only the first part is required.
 */
record Address(Challenge challenge, long seed, Setup setup, List<Move> moves) {
    static final int MOST_LETTERS = 8_000;
    static final long USUAL_SEED = 1;

    /** Thrown for an address that cannot be played. Its message is for the reader, and never repeats what was in the address. */
    static final class Unplayable extends RuntimeException {
        private static final long serialVersionUID = 1;

        Unplayable(String why) {
            super(why);
        }
    }

    static Address parse(String text) {
        if (text.length() > MOST_LETTERS) {
            throw new Unplayable("This address is longer than " + MOST_LETTERS + " characters.");
        }
        var fields = new TreeMap<String, String>();
        for (var field : text.split("&")) {
            var equals = field.indexOf('=');
            fields.put(field.substring(0, Math.max(0, equals)), field.substring(equals + 1));
        }
        var challenge = Challenges.named(fields.getOrDefault("challenge", ""))
            .orElseThrow(() -> new Unplayable("This address names no challenge that this book has."));
        var seed = fields.containsKey("seed") ? number(fields.get("seed"), 9) : USUAL_SEED;
        return new Address(challenge, seed, setup(challenge.setup(), fields), moves(fields.getOrDefault("moves", "")));
    }

    private static Setup setup(Setup usual, Map<String, String> fields) {
        var setup = usual;
        for (var option : Option.values()) {
            var value = fields.get(option.key);
            if (value != null && !option.choices.contains(value)) {
                throw new Unplayable("In this address, " + option.key + " must be " + String.join(" or ", option.choices) + ".");
            }
            setup = value == null ? setup : setup.with(option, value);
        }
        return setup;
    }

    static List<Move> moves(String words) {
        var moves = new ArrayList<Move>();
        for (var word : words.split(",")) {
            if (word.startsWith("step") && word.length() > 4) {
                moves.addAll(Collections.nCopies(number(word.substring(4), 3), Move.STEP));
            } else if (!word.isEmpty()) {
                moves.add(Move.named(word).orElseThrow(() -> new Unplayable("This address has a move that does not exist.")));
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

    Address with(List<Move> others) {
        return new Address(challenge, seed, setup, List.copyOf(others));
    }

    Address with(Setup other) {
        return new Address(challenge, seed, other, moves);
    }

    /** Returns true if this game is {@code earlier} with any number of further moves. */
    boolean continues(Address earlier) {
        return challenge == earlier.challenge && seed == earlier.seed && setup.equals(earlier.setup)
            && moves.size() >= earlier.moves.size() && moves.subList(0, earlier.moves.size()).equals(earlier.moves);
    }

    /** The moves come last, so the page makes another one by appending a comma and its word. */
    @Override
    public String toString() {
        var text = new StringBuilder("challenge=" + challenge.name() + "&seed=" + seed);
        for (var option : Option.values()) {
            if (!setup.get(option).equals(challenge.setup().get(option))) {
                text.append('&').append(option.key).append('=').append(setup.get(option));
            }
        }
        var words = new ArrayList<String>();
        for (int i = 0, steps = 1; i < moves.size(); i++, steps++) {
            if (!moves.get(i).equals(Move.STEP) || i + 1 == moves.size() || !moves.get(i + 1).equals(Move.STEP)) {
                words.add(moves.get(i) + (steps > 1 ? Integer.toString(steps) : ""));
                steps = 0;
            }
        }
        return text.append("&moves=").append(String.join(",", words)).toString();
    }
}

package brokerfromscratch.playground.replication;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.playground.Challenges;
import brokerfromscratch.playground.game.Address;
import brokerfromscratch.playground.game.Game;
import brokerfromscratch.recording.Logs.Entry;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code -Dgames=N} plays more games, and {@code -Dseed=N} only one. A failure prints the address of its game. */
@DisplayName("In a random game")
@Tag("release")
class ReasonsTest {
    private static final Pattern LETTER = Pattern.compile("`([a-z])`");
    private static final Pattern REASON = Pattern.compile("because|although");

    private final List<String> untrue = new ArrayList<>();

    @Test
    @DisplayName("each reason, verdict and drawn log agrees with the brokers' state and disks")
    void allIsTrue() {
        RandomMovesTest.seeds(33).forEach(seed -> {
            var challenge = ClusterChallenges.ALL.get((int) (seed % ClusterChallenges.ALL.size()));
            var settings = seed % 3 == 0 ? RandomMovesTest.settings(seed) : "";
            var random = Address.parse(ClusterChallenges.randomRequest(challenge.name(), seed, 16) + ",wait" + settings,
                Challenges::named);
            watch(random);
            watch(nearSolution(random));
        });

        assertThat(untrue).isEmpty();
    }

    @Test
    @DisplayName("a retry of a committed record is acknowledged without a reason if too few brokers are in sync by then")
    void committedEarlier() {
        var game = PlaygroundTest.played(
            "challenge=unbreakable&moves=kill-2,step,send,step,start-2,step,lose-response,send,power-3,start-3,wait");

        assertThat(PlaygroundTest.sentences(game)).contains("Broker 1 acknowledges `a`.");
    }

    /** Random moves seldom win, so this mixes a few of them into the solution, and swaps two moves. */
    private static Address nearSolution(Address game) {
        var random = new Random(game.seed() * 1_000_003);
        var moves = new ArrayList<>(List.of(game.challenge().solution().split(",")));
        random.ints(3, 0, game.moves().size()).forEach(i -> moves.add(random.nextInt(moves.size()), game.moves().get(i)));
        Collections.swap(moves, random.nextInt(moves.size() - 1), random.nextInt(moves.size() - 1));
        return game.with(moves);
    }

    private void watch(Address address) {
        var game = new Game(address.with(List.of()), false);
        var witness = new Witness();
        witness.note(game);
        for (var move : address.moves()) {
            do {
                play(move.equals(Game.WAIT) ? Game.STEP : move, game, witness);
            } while (move.equals(Game.WAIT) && !game.isQuiet());
        }
    }

    private void play(String move, Game game, Witness witness) {
        if (!game.isPossible(move)) {
            return;
        }
        var known = game.history().size();
        var wasWon = game.wonAt() >= 0;
        game.play(move);
        witness.note(game);
        for (var node : witness.now().nodes()) {
            require(node.kept().stream().map(Entry::value).toList().equals(witness.last().files().get(node.id() - 1)),
                "the log of broker " + node.id(), game);
        }
        if (game.history().size() > known) {
            var sentence = game.now().sentence();
            var checked = check(sentence, ClusterClaim.OF_SENTENCES, game, witness);
            require(reasons(checked) == reasons(sentence), "no claim for: " + sentence, game);
        }
        game.verdict().filter(any -> !wasWon)
            .ifPresent(verdict -> check(verdict.text() + " " + verdict.inKafka(), ClusterClaim.OF_VERDICTS, game, witness));
    }

    /** Returns the words that were checked. */
    private String check(String text, List<ClusterClaim> claims, Game game, Witness witness) {
        var letter = LETTER.matcher(text).results().map(each -> each.group(1)).findFirst().orElse("");
        var checked = new StringBuilder();
        for (var claim : claims) {
            for (var match = claim.words().matcher(text); match.find();) {
                require(claim.isTrue().test(new ClusterClaim.Said(match, letter, witness)), match.group(), game);
                checked.append(match.group());
            }
        }
        return checked.toString();
    }

    private static long reasons(String text) {
        return REASON.matcher(text).results().count();
    }

    private void require(boolean holds, String what, Game game) {
        if (!holds) {
            untrue.add(what + " in " + game.address());
        }
    }
}

package brokerfromscratch.playground.replication;

import static brokerfromscratch.playground.replication.NodeIds.NONE;
import static brokerfromscratch.playground.replication.NodeIds.PRODUCER;

import brokerfromscratch.playground.replication.ClusterScene.Writes;

/**
 * What has just happened, in plain text with names between backticks.
 *
 * @param withoutRules the same without our broker's reasons, which the reader's own classes may not have
 * @param isMajor      false for what happens to every record
 */
record News(String sentence, String withoutRules, boolean isMajor) {
    static News major(String sentence) {
        return new News(sentence, sentence, true);
    }

    static News routine(String sentence) {
        return new News(sentence, sentence, false);
    }

    /** Adds a rule of our broker as the reason, if the state shows that it applies, and no other reason was given. */
    News because(boolean applies, String reason) {
        return !applies || !sentence.equals(withoutRules) ? this
            : new News(sentence.substring(0, sentence.length() - 1) + ", because " + reason + ".", withoutRules, isMajor);
    }

    /** Joins two things that have happened in the same moment. */
    News and(News next) {
        return new News(sentence + " " + next.sentence, withoutRules + " " + next.withoutRules, isMajor || next.isMajor);
    }

    /** Describes a move of the reader. */
    static News of(Move move, ClusterScene now) {
        var broker = "broker " + move.first();
        return switch (move.action()) {
            case SEND -> sending(now.writes());
            case LOSE_RECORD -> routine("The network will lose the next record that the producer sends.");
            case LOSE_COPY -> routine("The network will lose the next copy that the leader sends to a follower.");
            case LOSE_RESPONSE -> routine("The network will lose the next response to a record.");
            case KILL -> major("You kill " + broker + ": its process ends, but its machine keeps the files." + left(move, now));
            case POWER -> major("You cut the power of " + broker + ", so all that it has not forced to disk is gone."
                + left(move, now));
            case START -> major("You start " + broker + (now.hasPartner(move.first())
                ? ", and it looks for the others." : ", but it cannot work until it reaches another broker."));
            case PAUSE -> major("You pause " + broker + ", as a long garbage collection would; its connections stay open.");
            case RESUME -> major("You let " + broker + " continue, and it does not know how much it has missed.");
            case ISOLATE -> major("You cut " + broker + " off from the other brokers"
                + (now.network().cuts().contains(new Link(PRODUCER, move.first())) ? "." : ", but not from the clients."));
            case REJOIN -> major("You connect " + broker + " to the other brokers again.");
            case CUT -> major("You cut " + move.link().inWords() + ", and neither is told.");
            case HEAL -> major("You heal " + move.link().inWords() + ".");
            case DROP -> major("You lose " + now.network().losses().get(0).inWords() + ", and its connection breaks.");
        };
    }

    private static String left(Move crash, ClusterScene now) {
        return now.network().messages().stream().anyMatch(each -> each.from() == crash.first() && !now.network().stops(each))
            ? " What it has already sent is still on its way." : "";
    }

    private static News sending(Writes writes) {
        var letter = Readings.letter(writes.records() - 1);
        if (!letter.equals(writes.current())) {
            return routine("The producer keeps `" + letter + "` until `" + writes.current() + "` is acknowledged.");
        }
        return writes.leader() == NONE ? routine("The producer keeps `" + letter + "` until it finds a leader.")
            : routine("The producer sends the record `" + letter + "` to broker " + writes.leader() + ".");
    }
}

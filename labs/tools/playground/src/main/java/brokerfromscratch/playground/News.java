package brokerfromscratch.playground;

import brokerfromscratch.playground.ClusterScene.Label;
import brokerfromscratch.playground.ClusterScene.Writes;
import java.util.List;
import java.util.stream.Stream;

/**
 * What has just happened.
 *
 * @param sentence plain text, with names between backticks
 * @param isMajor  false for what happens to every record
 */
record News(String sentence, boolean isMajor, List<Label> messages) {
    static News major(String sentence) {
        return new News(sentence, true, List.of());
    }

    static News routine(String sentence) {
        return new News(sentence, false, List.of());
    }

    News with(int from, int to, String text) {
        return new News(sentence, isMajor, List.of(new Label(from, to, text, false)));
    }

    /** Joins two things that have happened in the same moment. */
    News and(News next) {
        return new News(sentence + " " + next.sentence, isMajor || next.isMajor,
            Stream.concat(messages.stream(), next.messages.stream()).toList());
    }

    /** Describes a move of the reader. */
    static News of(Move move, ClusterScene now) {
        var broker = "broker " + move.first();
        return switch (move.kind()) {
            case SEND -> sending(now.writes());
            case LOSE_RECORD -> routine("The network will lose the next record that the producer sends.");
            case LOSE_COPY -> routine("The network will lose the next copy that the leader sends to a follower.");
            case LOSE_RESPONSE -> routine("The network will lose the next response to a record.");
            case KILL -> major("You kill " + broker + ": its process ends, but its machine keeps the files.");
            case POWER -> major("You cut the power of " + broker + ", so all that it has not forced to disk is gone.");
            case START -> major("You start " + broker + (now.nodes().stream().anyMatch(
                other -> other.id() != move.first() && now.canTalk(other.id(), move.first()))
                ? ", and it looks for the others." : ", but it cannot work until it reaches another broker."));
            case PAUSE -> major("You pause " + broker + ", as a long garbage collection would; its connections stay open.");
            case RESUME -> major("You let " + broker + " continue, and it does not know how much it has missed.");
            case ISOLATE -> major("You cut " + broker + " off from the other brokers, but not from the clients.");
            case REJOIN -> major("You connect " + broker + " to the other brokers again.");
            case CUT -> major("You cut the link between " + Words.ends(move.link()) + ", and neither is told.");
            case HEAL -> major("You heal the link between " + Words.ends(move.link()) + ".");
            case STEP, NEXT, WAIT -> routine("Nothing more happens until your next move.");
        };
    }

    private static News sending(Writes writes) {
        var letter = Readings.letter(writes.records() - 1);
        if (!letter.equals(writes.current())) {
            return routine("The producer keeps `" + letter + "` until `" + writes.current() + "` is acknowledged.");
        }
        return writes.leader() == ClusterScene.NONE ? routine("The producer keeps `" + letter + "` until it finds a leader.")
            : routine("The producer sends the record `" + letter + "` to broker " + writes.leader() + ".")
                .with(ClusterScene.PRODUCER, writes.leader(), letter);
    }
}

package brokerfromscratch.playground.replication;

import static brokerfromscratch.playground.replication.News.major;
import static brokerfromscratch.playground.replication.News.routine;
import static brokerfromscratch.playground.replication.NodeIds.NONE;
import static brokerfromscratch.playground.replication.NodeIds.PRODUCER;

import brokerfromscratch.playground.replication.ClusterScene.Writes;

/** Describes a move of the reader. */
final class MoveNews {
    private MoveNews() {}

    static News of(Move move, ClusterScene now) {
        var broker = "broker " + move.first();
        return switch (move.action()) {
            case SEND -> sending(now.writes());
            case LOSE_RECORD -> routine("The network will lose the next record that the producer sends.");
            case LOSE_COPY -> routine("The network will lose the next copy that the leader sends to a follower.");
            case LOSE_RESPONSE -> routine("The network will lose the next response to a record.");
            case KILL -> major("You kill " + broker + ": its process ends, but its machine keeps the files."
                + stillOnItsWay(move, now));
            case POWER -> major("You cut the power of " + broker + ", so all that it has not forced to disk is gone."
                + stillOnItsWay(move, now));
            case START -> starting(move.first(), now);
            case PAUSE -> major("You pause " + broker + ", as a long garbage collection would; its connections stay open.");
            case RESUME -> major("You let " + broker + " continue, and it does not know how much it has missed.");
            case ISOLATE -> isolating(move.first(), now);
            case REJOIN -> major("You connect " + broker + " to the other brokers again.");
            case CUT -> major("You cut " + move.link().inWords() + ", and neither is told.");
            case HEAL -> major("You heal " + move.link().inWords() + ".");
            case DROP -> major("You lose " + now.network().losses().get(0).inWords() + ", and its connection breaks.");
        };
    }

    private static String stillOnItsWay(Move crash, ClusterScene now) {
        return now.network().messages().stream().anyMatch(each -> each.from() == crash.first() && !now.network().stops(each))
            ? " What it has already sent is still on its way." : "";
    }

    private static News starting(int id, ClusterScene now) {
        var prospect = now.hasPartner(id) ? "and it looks for the others" : "but it cannot work until it reaches another broker";
        return major("You start broker " + id + ", " + prospect + ".");
    }

    private static News isolating(int id, ClusterScene now) {
        var exception = now.network().cuts().contains(new Link(PRODUCER, id)) ? "" : ", but not from the clients";
        return major("You cut broker " + id + " off from the other brokers" + exception + ".");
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

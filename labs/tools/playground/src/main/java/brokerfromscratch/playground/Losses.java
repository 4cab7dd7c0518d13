package brokerfromscratch.playground;

import brokerfromscratch.playground.ClusterScene.Link;
import brokerfromscratch.playground.ClusterScene.Loss;
import brokerfromscratch.playground.Move.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import minibroker.simulator.SimNetwork.Sent;

/** Watches the frames that carry a record or its acknowledgement. It loses one on request, and notes those that a cut stops. */
final class Losses implements Predicate<Sent> {
    private final Cluster cluster;
    private final List<Kind> planned = new ArrayList<>();
    private final List<Loss> lost = new ArrayList<>();
    private int producerPort;                              // of the connection with the last record
    private String produced = "";

    Losses(Cluster cluster) {
        this.cluster = cluster;
    }

    void plan(Kind kind) {
        planned.add(kind);
    }

    List<Kind> planned() {
        return List.copyOf(planned);
    }

    /** Returns the losses since the last call. */
    List<Loss> take() {
        var taken = List.copyOf(lost);
        lost.clear();
        return taken;
    }

    @Override
    public boolean test(Sent frame) {
        if (frame.fromPort() != Machine.CLIENT_PORT && frame.toPort() != Machine.CLIENT_PORT) {
            return false;
        }
        var from = cluster.idOf(frame.from());
        var to = cluster.idOf(frame.to());
        if (to == ClusterScene.PRODUCER) {
            return frame.toPort() == producerPort && isLost(Kind.LOSE_RESPONSE, from, to, produced);
        }
        var letter = to == ClusterScene.CONSUMER ? "" : Readings.firstIn(frame.bytes());
        if (!letter.isEmpty() && from == ClusterScene.PRODUCER) {
            producerPort = frame.fromPort();
            produced = letter;
        }
        return !letter.isEmpty() && isLost(from == ClusterScene.PRODUCER ? Kind.LOSE_RECORD : Kind.LOSE_COPY, from, to, letter);
    }

    private boolean isLost(Kind kind, int from, int to, String letter) {
        var isCut = cluster.isCut(Link.between(from, to));
        var isLost = !isCut && planned.remove(kind);
        if (isLost || isCut) {
            lost.add(new Loss(kind, from, to, letter, isCut));
        }
        return isLost;
    }
}

package brokerfromscratch.playground.replication;

import static brokerfromscratch.playground.replication.NodeIds.CONSUMER;
import static brokerfromscratch.playground.replication.NodeIds.NONE;
import static brokerfromscratch.playground.replication.NodeIds.PRODUCER;

import brokerfromscratch.playground.replication.ClusterScene.Network;
import brokerfromscratch.playground.replication.Message.Type;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import minibroker.simulator.SimNetwork.Sent;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ProduceResponse;
import org.apache.kafka.common.requests.ResponseHeader;

/** Follows the frames that concern records from their sender to their receiver, and loses one on request. */
final class Traffic implements Predicate<Sent> {
    private record Flight(Message message, Sent frame) {}

    private final Cluster cluster;
    private final List<Action> planned = new ArrayList<>();
    private final List<Flight> flights = new ArrayList<>();
    private final List<Message> sent = new ArrayList<>();  // since the last look, as are the losses
    private final List<Message> losses = new ArrayList<>();
    private final Map<Integer, List<String>> unconfirmed = new TreeMap<>();        // copies, by the port of their follower
    private int producerPort;                              // of the connection with the last record
    private List<String> produced = List.of();
    private int producedAttempt;

    Traffic(Cluster cluster) {
        this.cluster = cluster;
    }

    void plan(Action action) {
        planned.add(action);
    }

    /** Loses the oldest message in this direction. */
    void drop(int from, int to) {
        var flight = flights.stream().filter(each -> each.message.from() == from && each.message.to() == to).findFirst()
            .orElseThrow();
        cluster.simulation.network().lose(flight.frame);
        losses.add(flight.message);
    }

    Network look(List<Link> cuts) {
        flights.removeIf(flight -> !cluster.simulation.network().isOnItsWay(flight.frame));
        var messages = new ArrayList<Message>();
        flights.forEach(flight -> messages.add(flight.message));
        var writes = cluster.producer().look();
        var attempt = writes.attempt();
        var isWritten = attempt.number() == producedAttempt && produced.contains(writes.current());
        if (attempt.broker() != NONE && attempt.failure().isEmpty() && !isWritten) {
            messages.add(new Message(Type.LEAVING, PRODUCER, attempt.broker(), List.of(writes.current())));
        }
        var network = new Network(cuts, List.copyOf(planned), messages, List.copyOf(sent), List.copyOf(losses));
        sent.clear();
        losses.clear();
        return network;
    }

    /** Returns true if the network must drop this frame. */
    @Override
    public boolean test(Sent frame) {
        if (frame.fromPort() != Machine.CLIENT_PORT && frame.toPort() != Machine.CLIENT_PORT) {
            return false;
        }
        var message = read(frame, cluster.idOf(frame.from()), cluster.idOf(frame.to()));
        if (message == null) {
            return false;
        }
        sent.add(message);
        if (!cluster.isCut(message.link()) && takesPlannedLoss(message)) {
            losses.add(message);
            return true;
        }
        flights.add(new Flight(message, frame));
        return false;
    }

    private boolean takesPlannedLoss(Message message) {
        return switch (message.type()) {
            case RECORD -> planned.remove(Action.LOSE_RECORD);
            case COPY -> planned.remove(Action.LOSE_COPY);
            case ACKNOWLEDGEMENT, ERROR -> planned.remove(Action.LOSE_RESPONSE);
            case LEAVING, FETCH, DELIVERY -> false;
        };
    }

    /** Returns null for a frame that concerns no record. */
    private Message read(Sent frame, int from, int to) {
        if (to == PRODUCER) {
            return frame.toPort() == producerPort ? new Message(typeOfResponse(frame), from, to, produced) : null;
        }
        var letters = Readings.lettersIn(frame.bytes());
        if (letters.isEmpty()) {
            var copied = unconfirmed.remove(frame.fromPort());
            return copied == null ? null : new Message(Type.FETCH, from, to, copied);
        }
        if (from == PRODUCER) {
            producerPort = frame.fromPort();
            produced = letters;
            producedAttempt = cluster.producer().look().attempt().number();
            return new Message(Type.RECORD, from, to, letters);
        }
        if (to == CONSUMER) {
            return new Message(Type.DELIVERY, from, to, letters);
        }
        unconfirmed.put(frame.toPort(), letters);
        return new Message(Type.COPY, from, to, letters);
    }

    private static Type typeOfResponse(Sent frame) {
        var bytes = ByteBuffer.wrap(frame.bytes());
        ResponseHeader.parse(bytes, ApiKeys.PRODUCE.responseHeaderVersion(ClusterProducer.PRODUCE_VERSION));
        var response = ProduceResponse.parse(new ByteBufferAccessor(bytes), ClusterProducer.PRODUCE_VERSION);
        return response.errorCounts().containsKey(Errors.NONE) ? Type.ACKNOWLEDGEMENT : Type.ERROR;
    }
}

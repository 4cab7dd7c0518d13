package workbook.availability;

import static workbook.availability.Setting.broker;
import static workbook.availability.Setting.producer;
import static workbook.availability.Setting.topic;

import workbook.availability.Failure.BehindProxies;
import workbook.availability.Failure.Fault;
import workbook.availability.Failure.WithPause;
import java.util.List;

/** The rows of the table in chapter 19, in its order. */
final class Failures {
    private static final int SOME = 10;

    /** A killed leader stays away until this many records are acknowledged without it, which takes two seconds. */
    private static final int WHILE_AWAY = 40;

    /** The third broker is the controller and has no copy, so it need not be paused. */
    private static final Setting TWO_REPLICAS = topic("replication.factor=2");

    /** The leader removes a follower that is paused after this time. The default is 30 s. */
    private static final Setting SHORT_LAG = broker("replica.lag.time.max.ms=1000");

    /** The leader fails while it is the only in-sync replica. The other replica comes back first. */
    private static final Fault LAST_REPLICA_KILLED = new WithPause(stage -> {
        stage.pause(stage.follower());
        stage.awaitAcknowledged(SOME);
        stage.kill(stage.leader());
        stage.resume(stage.follower());
        stage.without().awaitMore(WHILE_AWAY);
        stage.start(stage.leader());
    });

    static final List<Failure> ALL = List.of(
        new Failure("acks", "the leader fails before the follower has copied the newest records.",
            List.of(TWO_REPLICAS, topic("min.insync.replicas=1")), producer("acks=1"), producer("acks=all"), Effect.MISSING,
            new WithPause(stage -> {
                stage.pauseInSync(stage.follower(), SOME);
                stage.kill(stage.leader());
                stage.resume(stage.follower());
            })),
        new Failure("min-insync", "the leader fails while it is the only in-sync replica. Its records are given up.",
            List.of(TWO_REPLICAS, topic("unclean.leader.election.enable=true"), SHORT_LAG),
            topic("min.insync.replicas=1"), topic("min.insync.replicas=2"), Effect.MISSING, LAST_REPLICA_KILLED),
        new Failure("unclean", "the leader fails while it is the only in-sync replica, and comes back later.",
            List.of(TWO_REPLICAS, topic("min.insync.replicas=1"), SHORT_LAG),
            topic("unclean.leader.election.enable=true"), topic("unclean.leader.election.enable=false"), Effect.MISSING,
            LAST_REPLICA_KILLED),
        new Failure("replicas", "a broker fails, and comes back later.",
            List.of(topic("min.insync.replicas=1")), topic("replication.factor=1"), topic("replication.factor=3"),
            Effect.STOPPED, stage -> {
                stage.kill(stage.leader());
                stage.with().awaitMore(WHILE_AWAY);
                stage.start(stage.leader());
            }),
        new Failure("retries", "the leader is silent, and the producer sends its records again until there is a new one.",
            List.of(), producer("delivery.timeout.ms=1500"), producer("delivery.timeout.ms=120000"), Effect.GIVEN_UP,
            new WithPause(stage -> {
                stage.pause(stage.leader());
                stage.with().awaitMore(1);
                stage.resume(stage.leader());
            })),
        new Failure("idempotence", "a follower is slow, so the producer gets no response and sends its records again.",
            List.of(), producer("enable.idempotence=false"), producer("enable.idempotence=true"), Effect.TWICE,
            new WithPause(stage -> {
                stage.pause(stage.follower());
                stage.without().awaitRetry();
                stage.with().awaitRetry();
                stage.resume(stage.follower());
            })),
        new Failure("shutdown", "an operator stops the leader for an upgrade. A proxy still accepts connections for it.",
            List.of(), broker("controlled.shutdown.enable=false"), broker("controlled.shutdown.enable=true"), Effect.STOPPED,
            new BehindProxies(stage -> stage.stop(stage.leader()))),
        new Failure("one-power", "the leader loses power while it is the only in-sync replica, and comes back first.",
            List.of(TWO_REPLICAS, SHORT_LAG), topic("min.insync.replicas=1"), topic("min.insync.replicas=2"), Effect.MISSING,
            new WithPause(stage -> {
                stage.pause(stage.follower());
                stage.awaitAcknowledged(SOME);
                stage.losePower(stage.leader());
                stage.start(stage.leader());
                stage.without().awaitMore(1);
                stage.resume(stage.follower());
            })),
        new Failure("power", "all brokers lose power at the same moment.",
            List.of(broker("log.flush.offset.checkpoint.interval.ms=100")), topic("flush.messages=10000"),
            topic("flush.messages=1"), Effect.MISSING, Stage::losePower));

    private Failures() {}
}

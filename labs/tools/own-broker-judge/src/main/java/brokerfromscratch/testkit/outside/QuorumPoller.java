package brokerfromscratch.testkit.outside;

import brokerfromscratch.testkit.RawConnection;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeQuorumRequest;

/** Keeps asking one node who leads. It bypasses the node's link, so that its requests aren't in the transcript. */
record QuorumPoller(int node, JudgedNode program, Elections elections) {
    private static final Duration INTERVAL = Duration.ofMillis(100);

    /** Polls in a thread of its own, until the returned action is run. */
    Runnable start() {
        var thread = new Thread(this::poll, "asks broker " + node + " who leads");
        thread.setDaemon(true);
        thread.start();
        return thread::interrupt;
    }

    private void poll() {
        while (awaitTurn()) {
            if (program.isAwake()) {
                pollOnOneConnection();
            }
        }
    }

    private void pollOnOneConnection() {
        var request = DescribeQuorumRequest.singletonRequest(Topic.CLUSTER_METADATA_TOPIC_PARTITION);
        try (var connection = RawConnection.to(program.port())) {
            do {
                note((DescribeQuorumResponseData) connection.ask(ApiKeys.DESCRIBE_QUORUM, (short) 0, request).data());
            } while (awaitTurn());
        } catch (IOException | RuntimeException noValidResponse) {
            // The node is down, or its response is wrong. Judging that is up to the check.
        }
    }

    private void note(DescribeQuorumResponseData response) {
        var nowMs = Brokers.nowMs();
        response.topics().stream().flatMap(topic -> topic.partitions().stream())
            .filter(log -> log.errorCode() == Errors.NONE.code())
            .forEach(log -> elections.reported(node, new Elections.Report(log.leaderEpoch(), log.leaderId(), nowMs)));
    }

    /** Returns false once the check has ended. */
    private static boolean awaitTurn() {
        LockSupport.parkNanos(INTERVAL.toNanos());
        return !Thread.currentThread().isInterrupted();
    }
}

package brokerfromscratch.testkit.faults;

import org.apache.kafka.common.requests.AbstractResponse;

/** Sees what clients and brokers say to each other, before it arrives. The threads of several connections call it. */
public interface Observer {
    default void request(Call call) {}

    /** Sees the response that the client gets, also if a rule has made it. */
    default void response(Call call, AbstractResponse response) {}

    /** Learns what a rule does to a request, in words that can follow its name: "is delayed by 2000 ms". */
    default void fault(Call call, String what) {}

    /** Notes that the broker has closed the connection while this request was waiting for its response. */
    default void unanswered(Call call) {}
}

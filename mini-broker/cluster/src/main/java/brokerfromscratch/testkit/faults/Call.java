package brokerfromscratch.testkit.faults;

import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.RequestHeader;

/** A request of a client to the broker with this id. */
public record Call(int broker, RequestHeader header, AbstractRequest request) {
}

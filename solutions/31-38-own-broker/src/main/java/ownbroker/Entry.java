// since::33
package ownbroker;

import org.apache.kafka.common.protocol.ApiMessage;

/**
 * One change: the bytes of a request, as the client has sent them.
 *
 * @param term of the leader that has accepted it; 0 on a single broker
 */
record Entry(int term, byte[] request) {
    /** Returns the response to the request. An entry without bytes changes nothing, and has no response. */
    ApiMessage applyTo(State state) {
        return request.length == 0 ? null : state.apply(Request.parse(request));
    }
}

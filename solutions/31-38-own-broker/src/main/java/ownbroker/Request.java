package ownbroker;

import java.nio.ByteBuffer;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.utils.Utils;

/** A request of a client, parsed by kafka-clients, together with the bytes in which it has arrived. */
record Request(RequestHeader header, AbstractRequest body, byte[] bytes) {
    static Request parse(byte[] bytes) {
        var buffer = ByteBuffer.wrap(bytes);
        var header = RequestHeader.parse(buffer);
        if (header.apiKey() == ApiKeys.API_VERSIONS && !header.isApiVersionSupported()) {
            // The client is newer than our library. It gets an error in version 0, which each client can read.
            return new Request(header, new ApiVersionsRequest.Builder().build((short) 0), bytes);
        }
        var body = AbstractRequest.parseRequest(header.apiKey(), header.apiVersion(), new ByteBufferAccessor(buffer)).request;
        return new Request(header, body, bytes);
    }

    ApiKeys api() {
        return header.apiKey();
    }

    /** Returns the fields of the request, for example a {@code FetchRequestData}. */
    <T extends ApiMessage> T data(Class<T> type) {
        return type.cast(body.data());
    }

    /** Returns the bytes of a response to this request: with its correlation id, and in its version. */
    byte[] respond(ApiMessage response) {
        var responseHeader = header.toResponseHeader();
        return Utils.toArray(
            RequestUtils.serialize(responseHeader.data(), responseHeader.headerVersion(), response, body.version()));
    }
}

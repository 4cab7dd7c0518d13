package ownbroker;

import java.nio.ByteBuffer;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.utils.Utils;

/** A client's request, together with the bytes in which it arrived. */
record Request(RequestHeader header, AbstractRequest body, byte[] bytes) {
    static Request parse(byte[] bytes) {
        var buffer = ByteBuffer.wrap(bytes);
        var header = RequestHeader.parse(buffer);
        // A client that is newer than our library gets its response in version 0.
        if (header.apiKey() == ApiKeys.API_VERSIONS && !header.isApiVersionSupported()) {
            return new Request(header, new ApiVersionsRequest.Builder().build((short) 0), bytes);
        }
        var rest = new ByteBufferAccessor(buffer);
        var body = AbstractRequest.parseRequest(header.apiKey(), header.apiVersion(), rest).request;
        return new Request(header, body, bytes);
    }

    ApiKeys api() {
        return header.apiKey();
    }

    /** Returns the bytes of a response, with this request's correlation id and version. */
    byte[] respond(ApiMessage response) {
        var responseHeader = header.toResponseHeader();
        return Utils.toArray(RequestUtils.serialize(
            responseHeader.data(), responseHeader.headerVersion(), response, body.version()));
    }

    /** Returns a response with this error in all its parts, or null if the client wants none. */
    ApiMessage refusal(ApiException error) {
        var response = body.getErrorResponse(error);
        return response == null ? null : response.data();
    }

    /** Returns the fields of the request, for example a {@code CreateTopicsRequestData}. */
    <T extends ApiMessage> T data(Class<T> type) {
        return type.cast(body.data());
    }
}

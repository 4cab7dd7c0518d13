package minibroker.wire;

import java.nio.ByteBuffer;
import java.util.EnumSet;
import java.util.Set;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.utils.Utils;

/**
 * Reads a request, and notices if it has a text that couldn't be stored, or couldn't be listed in a response.
 *
 * <p>A text has at most 32,767 bytes, on the wire and in a coordinator's log. But a byte that isn't UTF-8 is read as U+FFFD,
 * which is written as three bytes. Such a request must not reach its handler, because a timer may store the text much later.
 */
public final class StorableTexts extends ByteBufferAccessor {
    /** The most bytes of a text, because its length is stored as an int16. */
    public static final int MAX_BYTES = Short.MAX_VALUE;

    /** A text that was read from this many bytes always fits. */
    public static final int ALWAYS_FITS = MAX_BYTES / 3;

    private static final Set<ApiKeys> STORE_NO_TEXT = EnumSet.of(ApiKeys.PRODUCE, ApiKeys.FETCH, ApiKeys.API_VERSIONS);
    private static final Set<ApiKeys> STORE_CLIENT_ID =
            EnumSet.of(ApiKeys.JOIN_GROUP, ApiKeys.CONSUMER_GROUP_HEARTBEAT, ApiKeys.SHARE_GROUP_HEARTBEAT);

    private boolean allFit = true;

    StorableTexts(ByteBuffer body) {
        super(body);
    }

    /** Returns false if a frame can't have such a text. */
    static boolean needCheck(ApiKeys api, int frameBytes) {
        return frameBytes > ALWAYS_FITS && !STORE_NO_TEXT.contains(api);
    }

    /** Returns true if this text fits into a record and a response. */
    public static boolean fits(String text) {
        return text.length() <= ALWAYS_FITS || Utils.utf8Length(text) <= MAX_BYTES;
    }

    /**
     * Returns the text if it fits, and otherwise its beginning. Stored data can contain names that don't fit. Once they
     * are shortened, they can be listed and deleted.
     */
    public static String shortened(String textOrNull) {
        if (textOrNull == null || fits(textOrNull)) {
            return textOrNull;
        }
        return textOrNull.substring(0, ALWAYS_FITS - (Character.isHighSurrogate(textOrNull.charAt(ALWAYS_FITS - 1)) ? 1 : 0));
    }

    AbstractRequest parse(RequestHeader header) {
        allFit = !STORE_CLIENT_ID.contains(header.apiKey()) || fits(header.clientId());
        return AbstractRequest.parseRequest(header.apiKey(), header.apiVersion(), this).request;
    }

    @Override
    public String readString(int length) {
        var text = super.readString(length);
        allFit &= fits(text);
        return shortened(text);                                 // the error response may repeat it
    }

    /** Returns {@code handler} if all texts of the parsed request fit, and otherwise one that refuses the request. */
    ApiHandler admit(ApiHandler handler) {
        return allFit ? handler : (context, request, reply) -> {
            throw new InvalidRequestException("A text isn't UTF-8, and would take more than " + MAX_BYTES + " bytes.");
        };
    }
}

package minibroker.wire;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.random.From;
import brokerfromscratch.testkit.random.UpTo;
import java.nio.ByteBuffer;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.message.ApiVersionsResponseData.SupportedFeatureKey;

/** The random calls of step 4. */
public final class EncoderCalls {
    private ByteBuffer last = ByteBuffer.allocate(0);

    public short versionFor(short asked) {
        return ApiVersionsEncoder.versionFor(asked);
    }

    /** Returns the bytes of a response that lists so many requests. */
    public String frame(int correlationId, @UpTo(5) short version, @UpTo(130) int requests, @From(-1) short errorCode,
            @From(0) int throttleTimeMs, boolean hasFeature) {
        var data = new ApiVersionsResponseData().setErrorCode(errorCode).setThrottleTimeMs(throttleTimeMs);
        for (short key = 0; key < requests; key++) {
            data.apiKeys().add(new ApiVersion().setApiKey(key).setMinVersion((short) 1).setMaxVersion((short) 2));
        }
        if (hasFeature) {
            data.supportedFeatures().add(new SupportedFeatureKey().setName("f").setMaxVersion((short) 2));
        }
        var earlier = last;
        var earlierBytes = Requests.hex(earlier);
        last = ApiVersionsEncoder.frame(correlationId, version, data);
        expect("the response before this one", Requests.hex(earlier)).toBe(earlierBytes, "It may still wait for a slow client.");
        return Requests.hex(last);
    }
}

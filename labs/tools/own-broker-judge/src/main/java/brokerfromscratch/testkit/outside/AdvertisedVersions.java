package brokerfromscratch.testkit.outside;

import brokerfromscratch.testkit.check.CheckFailure;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** The first response to ApiVersions in a check. It holds for all nodes and all starts, because they are the same program. */
record AdvertisedVersions(Exchange exchange, Transcript transcript) {
    /** Asks in version 0, the only one that can be sent without knowing the broker. */
    static AdvertisedVersions of(Brokers brokers) {
        var caller = new Caller(brokers, Wiretap.CLIENT + "-greeting");
        return new AdvertisedVersions(caller.expectError("the error in the response to ApiVersions in version 0",
            caller.ask(new ApiVersionsRequestData(), 0), Errors.NONE, "Each broker knows version 0."), brokers.transcript());
    }

    /** Returns the offered versions that the checks can send, from the oldest. Fails if the broker offers too little. */
    List<Integer> versions(ApiKeys api, String why) {
        var needed = Needed.of(api);
        var versions = IntStream.rangeClosed(api.oldestVersion(), needed.highest()).filter(each -> offers(api, each)).boxed()
            .toList();
        if (versions.stream().noneMatch(version -> version >= needed.lowest())) {
            throw lacks(api, needed.least(), why);
        }
        return versions;
    }

    void require(ApiKeys api, int version, String why) {
        if (!offers(api, version)) {
            throw lacks(api, "version " + version, why);
        }
    }

    private boolean offers(ApiKeys api, int version) {
        var range = range(api);
        return range != null && range.minVersion() <= version && version <= range.maxVersion();
    }

    private ApiVersionsResponseData.ApiVersion range(ApiKeys api) {
        return exchange.response(ApiVersionsResponseData.class).apiKeys().find(api.id);
    }

    private CheckFailure lacks(ApiKeys api, String least, String why) {
        var range = range(api);
        var failure = new CheckFailure("the versions of " + api.name + " in the response to ApiVersions", "a range with " + least,
            range == null ? "none" : range.minVersion() + " to " + range.maxVersion(), why);
        transcript.wrong(exchange, failure);
        return failure;
    }
}

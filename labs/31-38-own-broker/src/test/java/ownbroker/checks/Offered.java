package ownbroker.checks;

import brokerfromscratch.testkit.outside.Caller;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;

/** The versions that a broker offers in its response to ApiVersions. */
public record Offered(Caller caller, ApiVersionsResponseData response) {
    public static Offered by(Caller caller) {
        return new Offered(caller, caller.succeed(Requests.apiVersions(), ApiVersionsResponseData.class));
    }

    /** Fails unless these requests are offered up to the versions in the chapter. */
    public Offered requires(String why, ApiKeys... apis) {
        for (var api : apis) {
            requires(api, Caller.version(api), why);
        }
        return this;
    }

    /** Fails unless this version is in the range that is offered. */
    public Offered requires(ApiKeys api, int version, String why) {
        var range = response.apiKeys().find(api.id);
        caller.expect("the versions of " + api.name + " in the response to ApiVersions",
            range == null ? "none" : range.minVersion() + " to " + range.maxVersion(),
            range != null && range.minVersion() <= version && version <= range.maxVersion(), "a range with version " + version,
            why);
        return this;
    }
}

package minibroker.wire;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.random.RandomCalls;
import java.util.List;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(3)
@DisplayName("Choose the handler")
class TableCheck {
    private final ApiHandler metadata = (context, request, reply) -> {};
    private final ApiHandler fetch = (context, request, reply) -> {};
    private final ApiHandler versions = (context, request, reply) -> {};
    private final RequestTable table = new RequestTable().put(ApiKeys.METADATA, metadata).put(ApiKeys.API_VERSIONS, versions)
        .put(ApiKeys.FETCH, fetch);

    private void expectHandler(ApiKeys api, int version, ApiHandler expected, String suspicion) {
        String result;
        try {
            var found = table.handlerFor(new RequestHead(api, (short) version, 7, "c-1"));
            result = found == null ? "null" : "the handler of "
                + (found == metadata ? "Metadata" : found == fetch ? "Fetch" : "ApiVersions");
        } catch (InvalidRequestException e) {
            result = "InvalidRequestException";
        }
        expect("handlerFor(" + api.name + ", version " + version + ")", result).toBe(
            expected == null ? "InvalidRequestException" : "the handler of " + api.name, suspicion);
    }

    @Test
    @DisplayName("a request gets the handler of its kind, in each supported version")
    @Must("handler")
    void supported() {
        var suspicion = "`handlers` has the handler of each kind of request. Both ends of the range of versions are supported.";
        List.of(0, 5, 13).forEach(version -> expectHandler(ApiKeys.METADATA, version, metadata, suspicion));
        List.of(4, 18).forEach(version -> expectHandler(ApiKeys.FETCH, version, fetch, suspicion));
    }

    @Test
    @DisplayName("a request without a handler, or in a version that is not supported, is rejected")
    @Must("unsupported")
    void unsupported() {
        expectHandler(ApiKeys.PRODUCE, 9, null, "This table has no handler for Produce. throw notEnabled(head).");
        for (int version : new int[] {-1, 0, 3, 19}) {
            expectHandler(ApiKeys.FETCH, version, null,
                "Fetch has the versions 4 to 18. In another version, the body has other fields, so the broker would read "
                    + "nonsense.");
        }
    }

    @Test
    @DisplayName("ApiVersions is accepted in any version")
    @Must("any-version")
    void anyVersion() {
        for (int version : new int[] {0, 5, 6, 99}) {
            expectHandler(ApiKeys.API_VERSIONS, version, versions,
                "A client sends this request to learn which versions you support. If you reject it, a newer client can never "
                    + "connect.");
        }
    }

    @Test
    @DisplayName("the broker advertises the requests that have a handler, and no others")
    @Must("advertised")
    void advertised() {
        var suspicion = "A client sends what you advertise. If there is no handler, the broker closes the connection, and all "
            + "other requests on it are lost.";
        expect("advertised()", lines()).toBe(List.of("Fetch 4 to 18", "Metadata 0 to 13", "ApiVersions 0 to 5"), suspicion);
        table.put(ApiKeys.INIT_PRODUCER_ID, metadata).put(ApiKeys.PRODUCE, metadata);
        expect("advertised() with two more handlers", lines()).toBe(
            List.of("Produce 0 to 13", "Fetch 4 to 18", "Metadata 0 to 13", "ApiVersions 0 to 5", "InitProducerId 0 to 5"),
            "Make the list from `handlers` in each call. line(api) knows the versions.");
    }

    private List<String> lines() {
        return table.advertised().stream().map(line -> "%s %d to %d"
            .formatted(ApiKeys.forId(line.apiKey()).name, line.minVersion(), line.maxVersion())).toList();
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.compare(TableCalls.class);
    }
}

package minibroker.wire;

import brokerfromscratch.testkit.random.OneOf;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.protocol.ApiKeys;

/** The random calls of step 3. */
public final class TableCalls {
    private final RequestTable table = new RequestTable();
    private final Map<ApiHandler, String> names = new IdentityHashMap<>();

    public void put(@OneOf({"METADATA", "API_VERSIONS", "PRODUCE", "FETCH", "LIST_OFFSETS"}) String api) {
        ApiHandler handler = (context, request, reply) -> reply.close(api);
        if (!names.containsValue(api)) {
            names.put(handler, api);
            table.put(ApiKeys.valueOf(api), handler);
        }
    }

    /** Puts another handler in the place of the one that is there. */
    public void wrap(@OneOf({"METADATA", "API_VERSIONS", "PRODUCE", "FETCH", "LIST_OFFSETS"}) String api) {
        ApiHandler handler = (context, request, reply) -> reply.close(api);
        put(api);
        names.put(handler, api + ", wrapped");
        table.wrap(ApiKeys.valueOf(api), inner -> handler);
    }

    public String handlerFor(@OneOf({"METADATA", "API_VERSIONS", "PRODUCE", "FETCH", "LIST_OFFSETS"}) String api, short version)
            throws InvalidRequestException {
        if (api.equals("API_VERSIONS")) {
            put(api);                                       // each broker has this handler
        }
        return "the handler of " + names.get(table.handlerFor(new RequestHead(ApiKeys.valueOf(api), version, 7, "c-1")));
    }

    public List<String> advertised() {
        return table.advertised().stream()
            .map(line -> ApiKeys.forId(line.apiKey()) + " " + line.minVersion() + " to " + line.maxVersion()).toList();
    }
}

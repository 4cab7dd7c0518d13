package brokerfromscratch.testkit.outside;

import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * A request that the small broker needs, and the versions in which the checks can ask all their questions. A broker must offer
 * one of these, and gets the highest one that it offers. The book's page on the protocol is generated from {@link #ALL}.
 *
 * @param lab   the first one that needs this request
 * @param exact versions that must be offered in any case, because some client looks for exactly these
 */
public record Needed(ApiKeys api, int lab, int lowest, int highest, List<Integer> exact) {
    public static final List<Needed> ALL = List.of(
        new Needed(ApiKeys.API_VERSIONS, 31, 0, 3, List.of(0)),
        new Needed(ApiKeys.METADATA, 31, 4, 8, List.of(4)),
        new Needed(ApiKeys.CREATE_TOPICS, 31, 4, 4, List.of(4)),
        new Needed(ApiKeys.INIT_PRODUCER_ID, 32, 0, 1, List.of()),
        new Needed(ApiKeys.PRODUCE, 32, 3, 8, List.of(0, 3)),
        new Needed(ApiKeys.LIST_OFFSETS, 32, 1, 3, List.of()),
        new Needed(ApiKeys.FETCH, 32, 4, 11, List.of(4)),
        new Needed(ApiKeys.FIND_COORDINATOR, 34, 0, 2, List.of()),
        new Needed(ApiKeys.OFFSET_COMMIT, 34, 2, 6, List.of()),
        new Needed(ApiKeys.OFFSET_FETCH, 34, 2, 5, List.of()),
        new Needed(ApiKeys.JOIN_GROUP, 34, 1, 3, List.of()),
        new Needed(ApiKeys.SYNC_GROUP, 34, 0, 2, List.of()),
        new Needed(ApiKeys.HEARTBEAT, 34, 0, 2, List.of()),
        new Needed(ApiKeys.LEAVE_GROUP, 34, 0, 2, List.of()),
        new Needed(ApiKeys.DESCRIBE_QUORUM, 36, 0, 0, List.of(0)));

    /** The request that the challenge of chapter 34 adds. */
    public static final Needed FOR_CHALLENGE = new Needed(ApiKeys.DELETE_GROUPS, 34, 0, 1, List.of());

    public static Needed of(ApiKeys api) {
        return Stream.concat(ALL.stream(), Stream.of(FOR_CHALLENGE)).filter(each -> each.api == api).findFirst()
            .orElseThrow(() -> new IllegalArgumentException("the small broker does not need " + api.name));
    }

    /** Returns the least that a broker must offer, such as "version 4" or "one of the versions 1 to 3". */
    public String least() {
        if (exact.isEmpty()) {
            return highest == lowest + 1 ? "version " + lowest + " or " + highest
                : "one of the versions " + lowest + " to " + highest;
        }
        return exact.size() == 1 ? "version " + exact.get(0) : "the versions " + exact.get(0) + " to " + exact.get(1);
    }
}

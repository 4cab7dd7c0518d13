package minibroker.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import minibroker.runtime.Settings;
import minibroker.simulator.SimNode;
import minibroker.simulator.Simulation;
import minibroker.wire.testkit.CapturedResponse;
import minibroker.wire.testkit.TestApiContext;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.SyncGroupRequest;
import org.apache.kafka.common.requests.SyncGroupResponse;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("SyncGroup")
class SyncGroupTest {
    private static final GroupMember MEMBER = new GroupMember("member", null, "client", "/host", 10_000, 10_000, "consumer",
            Map.of("range", GroupMember.NOTHING), GroupMember.NOTHING);
    private static final GroupMetadata GROUP = new GroupMetadata("consumer", 5, "range", "member", List.of(MEMBER));

    @Test
    @DisplayName("lets a member join again if it was removed or has missed a generation, even if its protocol is an old one, too")
    void protocolComesLast() {
        assertThat(sync("removed", 4, "sticky")).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
        assertThat(sync("member", 4, "sticky")).isEqualTo(Errors.ILLEGAL_GENERATION);
        assertThat(sync("member", 5, "sticky")).isEqualTo(Errors.INCONSISTENT_GROUP_PROTOCOL);
        assertThat(sync("member", 5, "range")).isEqualTo(Errors.NONE);
    }

    private static Errors sync(String memberId, int generation, String protocol) {
        var request = new SyncGroupRequest.Builder(new SyncGroupRequestData().setGroupId("group").setMemberId(memberId)
                .setGenerationId(generation).setProtocolType("consumer").setProtocolName(protocol)).build();
        var simulation = new Simulation(1);
        var response = new CapturedResponse();
        simulation.addNode("coordinator").boot(here ->
                handler(here).sync(TestApiContext.of(ApiKeys.SYNC_GROUP, request.version()), request, response));
        return response.<SyncGroupResponse>response().error();
    }

    private static MembershipHandler handler(SimNode node) {
        var settings = Settings.of(GroupSettings.ALL, Map.of());
        var groups = new GroupCoordinator(node.loop(), node.env(), settings, new Saved());
        groups.findOrCreate("group");
        return new MembershipHandler(groups, settings);
    }

    /** Has one stable group. */
    private static final class Saved implements GroupStore {
        @Override
        public Errors availability(String groupId) {
            return Errors.NONE;
        }

        @Override
        public boolean isLoading() {
            return false;
        }

        @Override
        public GroupMetadata saved(String groupId) {
            return GROUP;
        }

        @Override
        public void save(String groupId, GroupMetadata group, Consumer<Errors> then) {
            then.accept(Errors.NONE);
        }

        @Override
        public void delete(String groupId, Consumer<Errors> then) {
            throw new AssertionError("nobody deletes it");
        }
    }
}

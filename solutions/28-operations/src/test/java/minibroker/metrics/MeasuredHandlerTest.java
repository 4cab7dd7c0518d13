package minibroker.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.testkit.SimClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import minibroker.metadata.MetadataImage;
import minibroker.simulator.SimNode;
import minibroker.simulator.Simulation;
import minibroker.wire.Access;
import minibroker.wire.ListenerInfo;
import minibroker.wire.RequestServer;
import minibroker.wire.RequestTable;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterConfigsResponseData;
import org.apache.kafka.common.message.AlterConfigsResponseData.AlterConfigsResourceResponse;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.AlterConfigsResponse;
import org.apache.kafka.common.requests.HeartbeatResponse;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A measured request")
class MeasuredHandlerTest {
    private static final int PORT = 9092;

    private final Simulation simulation = new Simulation(1);
    private final SimNode node = simulation.addNode("broker");
    private Metrics metrics;

    @Test
    @DisplayName("gets its response even if that can't be counted")
    void countingFails() {
        var response = new HeartbeatResponse(new HeartbeatResponseData()) {
            @Override
            public Map<Errors, Integer> errorCounts() {
                throw new IllegalStateException("planted by the test");
            }
        };

        assertThat(ask(new HeartbeatRequestData(), response).data()).isEqualTo(response.data());
    }

    @Test
    @DisplayName("has each of its errors counted, even if it names a resource twice")
    void resourceTwice() {
        var refusal = new AlterConfigsResourceResponse().setResourceName("readings").setErrorCode(Errors.INVALID_REQUEST.code());
        var response = new AlterConfigsResponse(new AlterConfigsResponseData().setResponses(Collections.nCopies(2, refusal)));

        assertThat(ask(new AlterConfigsRequestData(), response).data()).isEqualTo(response.data());
        assertThat(metrics.copy()).anySatisfy((name, attributes) -> {
            assertThat(name).contains("request=AlterConfigs", "error=INVALID_REQUEST");
            assertThat(attributes.get("Count").intValue()).isEqualTo(2);
        });
    }

    private AbstractResponse ask(ApiMessage request, AbstractResponse response) {
        var api = response.apiKey();
        var received = new ArrayList<Optional<AbstractResponse>>();
        node.boot(booted -> {
            serve(api, response);
            new SimClient(node.env(), node.loop(), node.address(PORT)).ask(api, api.latestVersion(), request, received::add);
        });
        simulation.runFor(1_000);
        return received.get(0).orElseThrow();
    }

    private void serve(ApiKeys api, AbstractResponse response) {
        metrics = new Metrics(node.env().clock());
        metrics.expectReader();
        var table = new RequestTable().put(api, (context, request, reply) -> reply.reply(response));
        MeasuredHandler.wrapAll(table, metrics, node.env(), () -> MetadataImage.EMPTY, new TopicMetrics(node.env().clock()));
        try {
            node.env().transport().listen(node.address(PORT), 1 << 20,
                    new RequestServer(ListenerInfo.plaintext("PLAINTEXT"), table, () -> Access.ALLOW_ALL));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

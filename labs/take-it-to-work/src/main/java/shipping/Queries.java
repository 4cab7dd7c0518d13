package shipping;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.KeyQueryMetadata;
import org.apache.kafka.streams.StoreQueryParameters;
import org.apache.kafka.streams.errors.InvalidStateStoreException;
import org.apache.kafka.streams.state.HostInfo;
import org.apache.kafka.streams.state.QueryableStoreTypes;
import shipping.Http.Response;

/** Looks up a container's count in the store of the instance that processes its readings. */
final class Queries {
    /** The path for forwarded queries. They are never forwarded again, so two instances that disagree cannot form a loop. */
    static final String LOCAL = "/local/counts/";

    private final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final KafkaStreams streams;
    private final HostInfo self;

    Queries(KafkaStreams streams, HostInfo self) {
        this.streams = streams;
        this.self = self;
    }

    // tag::queries[]
    Response anywhere(String container) {
        var owner = locate(container).activeHost();
        return owner.equals(self) ? here(container) : forward(owner, container);
    }

    Response here(String container) {
        // Not keyValueStore(): in Kafka Streams 4.4.0, its wrapper around our store ignores READ_COMMITTED.
        var type = QueryableStoreTypes.<String, Long>timestampedKeyValueStore();
        var store = StoreQueryParameters.fromNameAndType(Counts.STORE, type);
        // With the partition, this throws if the task has moved. Without it, we would report the container as unknown.
        var count = streams.store(store.withPartition(locate(container).partition())).get(container);
        return count == null ? new Response(404, "no readings") : Response.ok(count.value());
    }

    private KeyQueryMetadata locate(String container) {
        var place = streams.queryMetadataForKey(Counts.STORE, container, new StringSerializer());
        if (place == null || place.activeHost().equals(HostInfo.unavailable())) {
            throw new InvalidStateStoreException("no instance has this container's task at the moment");
        }
        return place;
    }
    // end::queries[]

    private Response forward(HostInfo owner, String container) {
        try {
            var address = new URI("http", null, owner.host(), owner.port(), LOCAL, null, null)
                + URLEncoder.encode(container, UTF_8).replace("+", "%20");
            var request = HttpRequest.newBuilder(new URI(address)).timeout(Duration.ofSeconds(3)).build();
            var response = client.send(request, BodyHandlers.ofString());
            return new Response(response.statusCode(), response.body().strip());
        } catch (IOException | URISyntaxException e) {
            return Response.unavailable("cannot reach " + owner.host() + ":" + owner.port() + ": " + e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Response.unavailable("closing");
        }
    }
}

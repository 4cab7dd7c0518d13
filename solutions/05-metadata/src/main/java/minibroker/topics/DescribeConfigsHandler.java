package minibroker.topics;

import java.util.List;
import java.util.Objects;
import minibroker.metadata.ClusterMetadata;
import minibroker.metadata.MetadataImage;
import minibroker.wire.ApiContext;
import minibroker.wire.ApiHandler;
import minibroker.wire.Responder;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.DescribeConfigsRequest;
import org.apache.kafka.common.requests.DescribeConfigsResponse;

/** Handles DescribeConfigs: lists the settings of topics, groups, this broker or all brokers, and where each was set. */
public final class DescribeConfigsHandler implements ApiHandler {
    private final ClusterMetadata metadata;
    private final Configuration configuration;

    public DescribeConfigsHandler(ClusterMetadata metadata, Configuration configuration) {
        this.metadata = metadata;
        this.configuration = configuration;
    }

    @Override
    public void handle(ApiContext context, AbstractRequest body, Responder reply) {
        var request = ((DescribeConfigsRequest) body).data();
        if (request.resources().stream().anyMatch(resource -> typeOf(resource) == ConfigResource.Type.UNKNOWN)) {
            // Like Kafka (ConfigHelper), we reject the whole request then.
            reply.reply(body.getErrorResponse(0, Errors.INVALID_REQUEST.exception("Unexpected resource type.")));
            return;
        }
        var known = ConfigEntries.forDescribeConfigs(configuration);
        reply.reply(new DescribeConfigsResponse(new DescribeConfigsResponseData().setResults(
                request.resources().stream().map(resource -> describe(context, request, resource, known)).toList())));
    }

    private static ConfigResource.Type typeOf(DescribeConfigsResource resource) {
        return ConfigResource.Type.forId(resource.resourceType());
    }

    private DescribeConfigsResult describe(
            ApiContext context, DescribeConfigsRequestData request, DescribeConfigsResource resource, ConfigEntries known) {
        var result = new DescribeConfigsResult().setErrorMessage("")
                .setResourceType(resource.resourceType()).setResourceName(resource.resourceName());
        try {
            var wanted = resource.configurationKeys();
            for (var entry : entries(context, resource, known)) {
                if (wanted == null || wanted.isEmpty() || wanted.contains(entry.name())) {
                    result.configs().add(entry
                            .setSynonyms(request.includeSynonyms() ? entry.synonyms() : List.of())
                            .setDocumentation(request.includeDocumentation() ? entry.documentation() : null));
                }
            }
            return result;
        } catch (ApiException e) {
            var error = ApiError.fromThrowable(e);
            return result.setErrorCode(error.error().code()).setErrorMessage(Objects.requireNonNullElse(error.message(), ""));
        }
    }

    private List<DescribeConfigsResourceResult> entries(
            ApiContext context, DescribeConfigsResource resource, ConfigEntries known) {
        return switch (typeOf(resource)) {
            case TOPIC -> ofTopic(context, resource.resourceName(), known);
            case BROKER -> ofBroker(context, resource.resourceName());
            case GROUP -> ofGroup(context, resource.resourceName());
            default -> throw Errors.INVALID_REQUEST.exception("Unsupported resource type: " + typeOf(resource));
        };
    }

    private List<DescribeConfigsResourceResult> ofTopic(ApiContext context, String topic, ConfigEntries known) {
        AuthorizedOperations.checkTopic(context, AclOperation.DESCRIBE_CONFIGS, topic);
        Topic.validate(topic);
        if (metadata.image().topic(topic).isEmpty()) {
            throw Errors.UNKNOWN_TOPIC_OR_PARTITION.exception();
        }
        return known.ofTopic(metadata.image(), topic);
    }

    private List<DescribeConfigsResourceResult> ofGroup(ApiContext context, String groupId) {
        AuthorizedOperations.checkGroup(context, AclOperation.DESCRIBE_CONFIGS, groupId);
        if (groupId.isEmpty()) {
            throw Errors.INVALID_REQUEST.exception("Group name must not be empty");
        }
        return ConfigEntries.ofGroup(configuration, metadata.image(), groupId);
    }

    private List<DescribeConfigsResourceResult> ofBroker(ApiContext context, String brokerId) {
        AuthorizedOperations.checkCluster(context, AclOperation.DESCRIBE_CONFIGS);
        if (brokerId == null || brokerId.equals(MetadataImage.ALL_BROKERS)) {
            return ConfigEntries.ofAllBrokers(configuration, metadata.image());
        }
        try {
            if (Integer.parseInt(brokerId) != metadata.nodeId()) {      // only that broker knows its server.properties
                throw Errors.INVALID_REQUEST.exception("Unexpected broker id, expected %d or empty string, but received %s"
                        .formatted(metadata.nodeId(), brokerId));
            }
        } catch (NumberFormatException e) {
            throw Errors.INVALID_REQUEST.exception("Broker id must be an integer, but it is: " + brokerId);
        }
        return ConfigEntries.ofBroker(configuration, metadata.image());
    }
}

package minibroker.security;

import java.util.List;
import java.util.stream.Stream;
import minibroker.metadata.ClusterMetadata;
import minibroker.metadata.MetadataImage;
import minibroker.runtime.EventLoop;
import minibroker.topics.AdminResponse;
import minibroker.wire.ApiContext;
import minibroker.wire.ApiHandler;
import minibroker.wire.RequestTable;
import minibroker.wire.Responder;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.message.CreateAclsRequestData.AclCreation;
import org.apache.kafka.common.message.CreateAclsResponseData;
import org.apache.kafka.common.message.CreateAclsResponseData.AclCreationResult;
import org.apache.kafka.common.message.DeleteAclsResponseData;
import org.apache.kafka.common.message.DeleteAclsResponseData.DeleteAclsFilterResult;
import org.apache.kafka.common.message.DescribeAclsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.CreateAclsRequest;
import org.apache.kafka.common.requests.CreateAclsResponse;
import org.apache.kafka.common.requests.DeleteAclsRequest;
import org.apache.kafka.common.requests.DeleteAclsResponse;
import org.apache.kafka.common.requests.DescribeAclsRequest;
import org.apache.kafka.common.requests.DescribeAclsResponse;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.server.authorizer.internals.CidrUtils;

/** Answers the three requests of {@code kafka-acls}. Kafka: {@code AclApis}, {@code AclControlManager}. */
public final class AclsHandler {
    private final EventLoop loop;
    private final ClusterMetadata metadata;

    public AclsHandler(EventLoop loop, ClusterMetadata metadata) {
        this.loop = loop;
        this.metadata = metadata;
    }

    public void addTo(RequestTable table) {
        table.put(ApiKeys.DESCRIBE_ACLS, new ClusterOnlyHandler(AclOperation.DESCRIBE, this::describe))
                .put(ApiKeys.CREATE_ACLS, new ClusterOnlyHandler(AclOperation.ALTER, this::create))
                .put(ApiKeys.DELETE_ACLS, new ClusterOnlyHandler(AclOperation.ALTER, this::delete));
    }

    /** Rejects these requests as Kafka does without an authorizer. Clients such as MirrorMaker know this error. */
    public static void addRefusalsTo(RequestTable table) {
        ApiHandler refusal = (context, request, reply) -> reply.reply(
                request.getErrorResponse(0, new SecurityDisabledException("No Authorizer is configured on the broker")));
        table.put(ApiKeys.DESCRIBE_ACLS, refusal).put(ApiKeys.CREATE_ACLS, refusal).put(ApiKeys.DELETE_ACLS, refusal);
    }

    private void describe(ApiContext context, AbstractRequest request, Responder reply) {
        var found = matching(metadata.image(), ((DescribeAclsRequest) request).filter()).stream()
                .map(AclsHandler::binding).toList();
        reply.reply(new DescribeAclsResponse(
                new DescribeAclsResponseData().setResources(DescribeAclsResponse.aclsResources(found)), context.apiVersion()));
    }

    /** The ACLs take effect together, because a permission without the denial next to it would allow too much. */
    private void create(ApiContext context, AbstractRequest request, Responder reply) {
        new AdminResponse(loop, AdminResponse.NO_TIMEOUT, request, reply).atomically().decide(metadata,
                ((CreateAclsRequest) request).aclCreations(), false,
                (image, creation) -> added(image, checked(creation)),
                (image, creation, error) ->
                        new AclCreationResult().setErrorCode(error.error().code()).setErrorMessage(error.message()),
                results -> new CreateAclsResponse(new CreateAclsResponseData().setResults(results)));
    }

    private static List<Acls.AclRecord> added(MetadataImage image, Acl acl) {
        return Acls.in(image).all().contains(acl) ? List.of() : List.of(new Acls.AclRecord(acl, false));
    }

    /** Each filter reports what it matches before the request, also if an earlier filter has removed that already. */
    private void delete(ApiContext context, AbstractRequest request, Responder reply) {
        new AdminResponse(loop, AdminResponse.NO_TIMEOUT, request, reply).atomically().decide(metadata,
                ((DeleteAclsRequest) request).filters(), false,
                (image, filter) -> matching(image, filter).stream().map(acl -> new Acls.AclRecord(acl, true)).toList(),
                (image, filter, error) -> deleted(error.isSuccess() ? matching(metadata.image(), filter) : List.of(), error),
                results -> new DeleteAclsResponse(new DeleteAclsResponseData().setFilterResults(results), context.apiVersion()));
    }

    private static DeleteAclsFilterResult deleted(List<Acl> acls, ApiError error) {
        return new DeleteAclsFilterResult().setErrorCode(error.error().code()).setErrorMessage(error.message())
                .setMatchingAcls(acls.stream().map(acl -> DeleteAclsResponse.matchingAcl(binding(acl), ApiError.NONE)).toList());
    }

    private static List<Acl> matching(MetadataImage image, AclBindingFilter filter) {
        return candidates(Acls.in(image), filter).filter(acl -> filter.matches(binding(acl))).toList();
    }

    /** Looks up the resource if the filter names exactly one, because a request can have a filter for each ACL. */
    private static Stream<Acl> candidates(Acls acls, AclBindingFilter filter) {
        var resource = filter.patternFilter();
        var user = filter.entryFilter().principal();
        return resource.matchesAtMostOne() && resource.patternType().isSpecific()
                ? acls.about(resource.resourceType(), resource.patternType(), resource.name(), user)
                : acls.all().stream().filter(acl -> user == null || acl.user().equals(user));
    }

    private static AclBinding binding(Acl acl) {
        return new AclBinding(new ResourcePattern(acl.resourceType(), acl.name(), acl.patternType()),
                new AccessControlEntry(acl.user(), acl.host(), acl.operation(), acl.permission()));
    }

    private static Acl checked(AclCreation creation) {
        try {
            var binding = CreateAclsRequest.aclBinding(creation);           // rejects ANY and MATCH, which are for filters
            var acl = new Acl(binding.pattern().resourceType(), binding.pattern().patternType(), creation.resourceName(),
                    creation.principal(), creation.host(), binding.entry().operation(), binding.entry().permissionType());
            check(acl);
            return acl;
        } catch (IllegalArgumentException e) {
            throw new InvalidRequestException(e.getMessage());
        }
    }

    private static void check(Acl acl) {
        if (acl.name().isEmpty()) {
            throw new InvalidRequestException("The name of the resource must not be empty");
        }
        if (acl.resourceType() == ResourceType.CLUSTER && !acl.name().equals(Resource.CLUSTER_NAME)) {
            throw new InvalidRequestException("The cluster has the name " + Resource.CLUSTER_NAME);
        }
        if (!acl.user().contains(":")) {
            throw new InvalidRequestException("A principal has a type and a name, such as User:" + acl.user());
        }
        if (acl.host().contains("/")) {
            CidrUtils.validate(acl.host());
        }
    }
}

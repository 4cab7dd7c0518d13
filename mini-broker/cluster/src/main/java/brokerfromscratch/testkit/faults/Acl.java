package brokerfromscratch.testkit.faults;

import static brokerfromscratch.brokers.admin.DirectRequests.await;
import static brokerfromscratch.brokers.admin.DirectRequests.withoutErrors;

import brokerfromscratch.brokers.admin.DirectRequests;
import brokerfromscratch.brokers.admin.Topics;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.CreateAclsRequest;
import org.apache.kafka.common.requests.DeleteAclsRequest;
import org.apache.kafka.common.requests.DescribeAclsRequest;
import org.apache.kafka.common.requests.DescribeAclsResponse;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** An ACL as a test writes it: {@code shop READ,WRITE topic orders}, {@code shop READ group shop-*}, {@code ops ALL cluster}. */
record Acl(String user, List<AclBinding> bindings) {
    private static final short VERSION = 3;
    private static final List<String> RESOURCES = List.of("topic", "group", "transactional-id", "cluster");

    static Acl parse(String text, AclPermissionType permission) {
        var words = text.strip().replaceAll("\\s*,\\s*", ",").split("\\s+", 4);
        var resource = words.length < 3 ? "" : words[2].toLowerCase(Locale.ROOT).replace('_', '-');
        if (!RESOURCES.contains(resource) || words.length != (resource.equals("cluster") ? 3 : 4)) {
            throw new IllegalArgumentException("an ACL has the form \"shop READ,WRITE topic orders\" with one of %s, not \"%s\""
                .formatted(RESOURCES, text));
        }
        var name = words.length == 3 ? Resource.CLUSTER_NAME : words[3];
        var isPrefix = name.length() > 1 && name.endsWith("*");
        var pattern = new ResourcePattern(ResourceType.fromString(resource.replace('-', '_')),
            isPrefix ? name.substring(0, name.length() - 1) : name, isPrefix ? PatternType.PREFIXED : PatternType.LITERAL);
        return new Acl(words[0], Stream.of(words[1].split(",", -1)).map(operation ->
            new AclBinding(pattern, new AccessControlEntry("User:" + words[0], "*", operation(operation), permission))).toList());
    }

    /** Returns the ACLs that let a user do everything. */
    static Stream<Acl> everythingFor(String user) {
        return RESOURCES.stream().map(resource ->
            parse(user + " ALL " + resource + (resource.equals("cluster") ? "" : " *"), AclPermissionType.ALLOW));
    }

    private static AclOperation operation(String name) {
        var all = Stream.of(AclOperation.values()).filter(each -> each != AclOperation.ANY && !each.isUnknown()).toList();
        return all.stream().filter(each -> each.name().equalsIgnoreCase(name)).findFirst()
            .orElseThrow(() -> new IllegalArgumentException("Kafka has no operation \"" + name + "\", only " + all));
    }

    void add(DirectRequests brokers) {
        change(brokers, new CreateAclsRequestData().setCreations(bindings.stream().map(CreateAclsRequest::aclCreation).toList()));
    }

    void remove(DirectRequests brokers) {
        change(brokers, new DeleteAclsRequestData()
            .setFilters(bindings.stream().map(each -> DeleteAclsRequest.deleteAclsFilter(each.toFilter())).toList()));
    }

    /** Returns when each broker that is not fenced knows the change. */
    private void change(DirectRequests brokers, ApiMessage request) {
        await("the ACLs cannot be changed", () -> Optional.of(withoutErrors(brokers.askAny(VERSION, request))));
        var isRemoval = request instanceof DeleteAclsRequestData;
        for (var binding : bindings) {
            var question = new DescribeAclsRequest.Builder(binding.toFilter()).build(VERSION).data();
            new Topics(brokers).awaitOnEach("does not know the change of " + binding, id -> {
                var isKnown = ((DescribeAclsResponse) brokers.ask(id, VERSION, question)).acls().isEmpty() == isRemoval;
                if (!isKnown && isRemoval) {
                    brokers.ask(id, VERSION, request);          // a broker that has missed the ACL has found nothing to delete
                }
                return isKnown;
            });
        }
    }
}

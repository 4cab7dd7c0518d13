package brokerfromscratch.checks.cluster;

import brokerfromscratch.checks.admin.AdminStep;
import brokerfromscratch.checks.admin.AdminStep.Answer;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialDeletion;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialUpsertion;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableReplicaAssignment;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData.ListPartitionReassignmentsTopics;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.AlterClientQuotasRequest;
import org.apache.kafka.common.requests.AlterConfigsRequest;
import org.apache.kafka.common.requests.CreateAclsRequest;
import org.apache.kafka.common.requests.DeleteAclsRequest;
import org.apache.kafka.common.requests.DeleteAclsResponse;
import org.apache.kafka.common.requests.ElectLeadersRequest;
import org.apache.kafka.common.requests.ElectLeadersResponse;
import org.apache.kafka.common.requests.IncrementalAlterConfigsRequest;
import org.apache.kafka.common.requests.ListPartitionReassignmentsResponse;

/** Translates an {@link AdminStep} to a request in its latest version, and the response back. */
final class AdminMessages {
    private static final int TIMEOUT_MS = 3_000;
    private static final byte MECHANISM = ScramMechanism.SCRAM_SHA_256.type();

    private AdminMessages() {}

    static ApiMessage request(AdminStep step) {
        var partition = new TopicPartition(step.subject(), 0);
        return switch (step.kind()) {
            case CREATE_TOPIC -> creation(new CreatableTopic().setName(step.subject()).setNumPartitions(1)
                    .setReplicationFactor((short) 1)).setValidateOnly(step.validateOnly());
            case DELETE_TOPIC -> new DeleteTopicsRequestData().setTimeoutMs(TIMEOUT_MS)
                    .setTopics(List.of(new DeleteTopicState().setName(step.subject())));
            case ADD_PARTITIONS -> morePartitions(step);
            case SET_RETENTION -> retention(step);
            case DENY -> creation(List.of(AdminStep.denial(step.subject())));
            case ALLOW -> new DeleteAclsRequestData()
                    .setFilters(List.of(DeleteAclsRequest.deleteAclsFilter(AdminStep.denial(step.subject()).toFilter())));
            case SET_QUOTA -> quota(step);
            case SET_USER -> new AlterUserScramCredentialsRequestData().setUpsertions(List.of(new ScramCredentialUpsertion()
                    .setName(AdminStep.USER).setMechanism(MECHANISM).setIterations(4_096).setSalt(new byte[16])
                    .setSaltedPassword(new byte[32])));
            case DELETE_USER -> new AlterUserScramCredentialsRequestData()
                    .setDeletions(List.of(new ScramCredentialDeletion().setName(AdminStep.USER).setMechanism(MECHANISM)));
            case MOVE, REORDER -> MoveRequests.move(partition, step.target());
            case CANCEL_MOVE -> MoveRequests.move(partition, null);
            case LIST_MOVES -> new ListPartitionReassignmentsRequestData().setTimeoutMs(TIMEOUT_MS).setTopics(
                    List.of(new ListPartitionReassignmentsTopics().setName(step.subject()).setPartitionIndexes(List.of(0))));
            case ELECT -> new ElectLeadersRequest.Builder(ElectionType.PREFERRED, null, TIMEOUT_MS).build().data();
        };
    }

    static ApiMessage creation(String name, List<Integer> replicas) {
        var topic = new CreatableTopic().setName(name).setNumPartitions(-1).setReplicationFactor((short) -1);
        topic.assignments().add(new CreatableReplicaAssignment().setBrokerIds(replicas));
        return creation(topic);
    }

    private static CreateTopicsRequestData creation(CreatableTopic topic) {
        var request = new CreateTopicsRequestData().setTimeoutMs(TIMEOUT_MS);
        request.topics().add(topic);
        return request;
    }

    static ApiMessage creation(List<AclBinding> acls) {
        return new CreateAclsRequestData().setCreations(acls.stream().map(CreateAclsRequest::aclCreation).toList());
    }

    private static ApiMessage morePartitions(AdminStep step) {
        var request = new CreatePartitionsRequestData().setTimeoutMs(TIMEOUT_MS).setValidateOnly(step.validateOnly());
        request.topics().add(new CreatePartitionsTopic().setName(step.subject()).setCount(step.value()).setAssignments(null));
        return request;
    }

    /** One of the values is set with the older request, AlterConfigs. */
    private static ApiMessage retention(AdminStep step) {
        var topic = new ConfigResource(ConfigResource.Type.TOPIC, step.subject());
        var value = Long.toString(step.value() * AdminStep.RETENTION_UNIT_MS);
        if (step.value() == 2) {
            var all = new AlterConfigsRequest.Config(List.of(new AlterConfigsRequest.ConfigEntry("retention.ms", value)));
            return new AlterConfigsRequest.Builder(Map.of(topic, all), step.validateOnly()).build().data();
        }
        var operation = step.value() == 0 ? AlterConfigOp.OpType.DELETE : AlterConfigOp.OpType.SET;
        Collection<AlterConfigOp> changes = List.of(new AlterConfigOp(new ConfigEntry("retention.ms", value), operation));
        return new IncrementalAlterConfigsRequest.Builder(Map.of(topic, changes), step.validateOnly()).build().data();
    }

    private static ApiMessage quota(AdminStep step) {
        var change = new ClientQuotaAlteration(new ClientQuotaEntity(Map.of(ClientQuotaEntity.USER, AdminStep.USER)),
                List.of(new ClientQuotaAlteration.Op(AdminStep.QUOTA, step.value() == 0 ? null : (double) step.value())));
        return new AlterClientQuotasRequest.Builder(List.of(change), step.validateOnly()).build().data();
    }

    static Answer answer(AbstractResponse response) {
        return response.errorCounts().keySet().stream().filter(error -> error != Errors.NONE).sorted().findFirst()
                .map(Answer::of).orElseGet(() -> new Answer(Errors.NONE, count(response)));
    }

    private static int count(AbstractResponse response) {
        return switch (response.apiKey()) {
            case DELETE_ACLS -> ((DeleteAclsResponse) response).filterResults().get(0).matchingAcls().size();
            case LIST_PARTITION_REASSIGNMENTS -> ((ListPartitionReassignmentsResponse) response).data().topics().size();
            case ELECT_LEADERS -> ((ElectLeadersResponse) response).data().replicaElectionResults().size();
            default -> 0;
        };
    }
}

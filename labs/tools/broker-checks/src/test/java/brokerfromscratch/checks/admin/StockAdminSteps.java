package brokerfromscratch.checks.admin;

import brokerfromscratch.checks.admin.AdminStep.Answer;
import brokerfromscratch.checks.admin.Facts.Fact;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterClientQuotasOptions;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreatePartitionsOptions;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;

/** Carries out an {@link AdminStep} with Java's Admin, and reads the {@link Facts} with it. */
record StockAdminSteps(Admin admin, boolean hasAcls) {
    private static final ClientQuotaEntity USER = new ClientQuotaEntity(Map.of(ClientQuotaEntity.USER, AdminStep.USER));
    private static final ScramMechanism MECHANISM = ScramMechanism.SCRAM_SHA_256;

    Answer ask(AdminStep step) throws InterruptedException {
        try {
            return new Answer(Errors.NONE, send(step).get());
        } catch (ExecutionException e) {
            return Answer.of(Errors.forException(e.getCause()));
        }
    }

    /** The result is the answer's count. */
    private KafkaFuture<Integer> send(AdminStep step) {
        var partition = new TopicPartition(step.subject(), 0);
        var denial = AdminStep.denial(step.subject());
        return switch (step.kind()) {
            case ALLOW -> admin.deleteAcls(List.of(denial.toFilter())).all().thenApply(deleted -> deleted.size());
            case LIST_MOVES -> admin.listPartitionReassignments(Set.of(partition)).reassignments().thenApply(Map::size);
            case ELECT -> admin.electLeaders(ElectionType.PREFERRED, null).partitions()
                    .thenApply(results -> Optional.empty().equals(results.get(partition)) ? 1 : 0);
            case CREATE_TOPIC -> uncounted(admin.createTopics(List.of(new NewTopic(step.subject(), 1, (short) 1)),
                    new CreateTopicsOptions().validateOnly(step.validateOnly())).all());
            case DELETE_TOPIC -> uncounted(admin.deleteTopics(List.of(step.subject())).all());
            case ADD_PARTITIONS -> uncounted(admin.createPartitions(
                    Map.of(step.subject(), NewPartitions.increaseTo(step.value())),
                    new CreatePartitionsOptions().validateOnly(step.validateOnly())).all());
            case SET_RETENTION -> uncounted(setRetention(step));
            case DENY -> uncounted(admin.createAcls(List.of(denial)).all());
            case SET_QUOTA -> uncounted(setQuota(step));
            case SET_USER -> uncounted(admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                    AdminStep.USER, new ScramCredentialInfo(MECHANISM, 4_096), "secret"))).all());
            case DELETE_USER -> uncounted(admin.alterUserScramCredentials(
                    List.of(new UserScramCredentialDeletion(AdminStep.USER, MECHANISM))).all());
            case MOVE, REORDER -> uncounted(admin.alterPartitionReassignments(
                    Map.of(partition, Optional.of(new NewPartitionReassignment(step.target())))).all());
            case CANCEL_MOVE -> uncounted(admin.alterPartitionReassignments(Map.of(partition, Optional.empty())).all());
        };
    }

    private static KafkaFuture<Integer> uncounted(KafkaFuture<Void> result) {
        return result.thenApply(nothing -> 0);
    }

    private KafkaFuture<Void> setRetention(AdminStep step) {
        var entry = new ConfigEntry("retention.ms", Long.toString(step.value() * AdminStep.RETENTION_UNIT_MS));
        var change = new AlterConfigOp(entry, step.value() == 0 ? AlterConfigOp.OpType.DELETE : AlterConfigOp.OpType.SET);
        return admin.incrementalAlterConfigs(Map.of(topic(step.subject()), List.of(change)),
                new AlterConfigsOptions().validateOnly(step.validateOnly())).all();
    }

    private KafkaFuture<Void> setQuota(AdminStep step) {
        var change = new ClientQuotaAlteration.Op(AdminStep.QUOTA, step.value() == 0 ? null : (double) step.value());
        return admin.alterClientQuotas(List.of(new ClientQuotaAlteration(USER, List.of(change))),
                new AlterClientQuotasOptions().validateOnly(step.validateOnly())).all();
    }

    private static ConfigResource topic(String name) {
        return new ConfigResource(ConfigResource.Type.TOPIC, name);
    }

    // ---- the state, which any broker describes from its own copy ----

    Facts facts(String subject) throws InterruptedException, ExecutionException {
        var denials = hasAcls ? admin.describeAcls(AdminStep.denial(subject).toFilter()).values().get().size() : 0;
        var denial = Facts.NONE.with(Fact.DENIED, denials);
        return switch (subject) {
            case AdminStep.CLUSTER -> denial.with(Fact.USER, admin.describeUserScramCredentials().users().get().size())
                    .with(Fact.QUOTA, admin.describeClientQuotas(ClientQuotaFilter.all()).entities().get()
                            .getOrDefault(USER, Map.of()).getOrDefault(AdminStep.QUOTA, 0.0).intValue());
            case AdminStep.MOVING -> denial.with(Fact.MOVING, partitions(subject).get(0).replicas().size() == 3 ? 1 : 0);
            case AdminStep.ELECTING -> denial.with(Fact.PREFERRED, partitions(subject).get(0).replicas().get(0).id())
                    .with(Fact.LEADER, partitions(subject).get(0).leader().id());
            default -> !admin.listTopics().names().get().contains(subject) ? denial
                    : denial.with(Fact.PARTITIONS, partitions(subject).size()).with(Fact.RETENTION, retention(subject));
        };
    }

    private List<TopicPartitionInfo> partitions(String topic) throws InterruptedException, ExecutionException {
        return admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic).partitions();
    }

    private int retention(String name) throws InterruptedException, ExecutionException {
        var entry = admin.describeConfigs(List.of(topic(name))).all().get().get(topic(name)).get("retention.ms");
        var isSet = entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG;
        return isSet ? (int) (Long.parseLong(entry.value()) / AdminStep.RETENTION_UNIT_MS) : 0;
    }
}

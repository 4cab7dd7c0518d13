package minibroker.security;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minibroker.metadata.ClusterMetadata;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataRecord;
import minibroker.runtime.EventLoop;
import minibroker.topics.AdminResponse;
import minibroker.wire.ApiContext;
import minibroker.wire.RequestTable;
import minibroker.wire.Responder;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialDeletion;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialUpsertion;
import org.apache.kafka.common.message.AlterUserScramCredentialsResponseData;
import org.apache.kafka.common.message.AlterUserScramCredentialsResponseData.AlterUserScramCredentialsResult;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData.UserName;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData.CredentialInfo;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData.DescribeUserScramCredentialsResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AlterUserScramCredentialsRequest;
import org.apache.kafka.common.requests.AlterUserScramCredentialsResponse;
import org.apache.kafka.common.requests.DescribeUserScramCredentialsRequest;
import org.apache.kafka.common.requests.DescribeUserScramCredentialsResponse;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;

/** Answers the requests with which {@code kafka-configs} manages the users of SCRAM. Kafka: {@code ScramControlManager}. */
public final class ScramUsersHandler {
    /** All that a request does to one user. It is accepted or rejected together. */
    private record Changes(String user, List<ScramCredentialDeletion> deletions, List<ScramCredentialUpsertion> upsertions) {
        Changes(String user) {
            this(user, new ArrayList<>(), new ArrayList<>());
        }
    }

    private final EventLoop loop;
    private final ClusterMetadata metadata;
    private final boolean isMetadataPublic;

    /** @param isMetadataPublic true with ZooKeeper, where everybody could read the hashes, and write some */
    public ScramUsersHandler(EventLoop loop, ClusterMetadata metadata, boolean isMetadataPublic) {
        this.loop = loop;
        this.metadata = metadata;
        this.isMetadataPublic = isMetadataPublic;
    }

    public void addTo(RequestTable table) {
        table.put(ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS, new ClusterOnlyHandler(AclOperation.DESCRIBE, this::describe))
                .put(ApiKeys.ALTER_USER_SCRAM_CREDENTIALS, new ClusterOnlyHandler(AclOperation.ALTER, this::alter));
    }

    private void describe(ApiContext context, AbstractRequest request, Responder reply) {
        var users = ScramUsers.in(metadata.image());
        var asked = ((DescribeUserScramCredentialsRequest) request).data().users();
        var names = asked == null || asked.isEmpty() ? users.all().stream().map(ScramUsers.Credential::user).distinct()
                : asked.stream().map(UserName::name);
        var mentions = names.collect(Collectors.groupingBy(name -> name, LinkedHashMap::new, Collectors.counting()));
        var data = new DescribeUserScramCredentialsResponseData();
        mentions.forEach((user, count) -> data.results().add(describe(users, user, count > 1)));
        reply.reply(new DescribeUserScramCredentialsResponse(data));
    }

    private static DescribeUserScramCredentialsResult describe(ScramUsers users, String user, boolean isRepeated) {
        var infos = Stream.of(ScramMechanism.values()).flatMap(mechanism -> users.find(user, mechanism.mechanismName()).stream()
                .map(found -> new CredentialInfo().setMechanism(mechanism.type()).setIterations(found.iterations()))).toList();
        var error = isRepeated ? Errors.DUPLICATE_RESOURCE : infos.isEmpty() ? Errors.RESOURCE_NOT_FOUND : Errors.NONE;
        var result = new DescribeUserScramCredentialsResult().setUser(user).setErrorCode(error.code());
        return error == Errors.NONE ? result.setCredentialInfos(infos) : result.setErrorMessage(error.message());
    }

    private void alter(ApiContext context, AbstractRequest request, Responder reply) {
        var data = ((AlterUserScramCredentialsRequest) request).data();
        var byUser = new LinkedHashMap<String, Changes>();
        data.deletions().forEach(each -> byUser.computeIfAbsent(each.name(), Changes::new).deletions().add(each));
        data.upsertions().forEach(each -> byUser.computeIfAbsent(each.name(), Changes::new).upsertions().add(each));
        new AdminResponse(loop, AdminResponse.NO_TIMEOUT, request, reply).decide(metadata, byUser.values(), false, this::decide,
                (image, changes, error) -> new AlterUserScramCredentialsResult().setUser(changes.user())
                        .setErrorCode(error.error().code()).setErrorMessage(error.message()),
                results -> new AlterUserScramCredentialsResponse(
                        new AlterUserScramCredentialsResponseData().setResults(results)));
    }

    private List<MetadataRecord> decide(MetadataImage image, Changes changes) {
        if (isMetadataPublic) {
            throw Errors.UNSUPPORTED_SASL_MECHANISM.exception("SCRAM is not available with coordination=zookeeper");
        }
        if (changes.user().isEmpty()) {
            throw Errors.UNACCEPTABLE_CREDENTIAL.exception("The name of a user must not be empty");
        }
        if (changes.deletions().size() + changes.upsertions().size() > 1) {
            throw Errors.DUPLICATE_RESOURCE.exception("A request can change only one credential of each user");
        }
        var users = ScramUsers.in(image);
        if (changes.upsertions().isEmpty()) {
            return List.of(removal(users, changes.deletions().get(0)));
        }
        var credential = credential(changes.upsertions().get(0));
        return users.secret().isEmpty() ? List.of(ScramHashes.newSecret(), credential) : List.of(credential);
    }

    private static MetadataRecord removal(ScramUsers users, ScramCredentialDeletion deletion) {
        var mechanism = mechanism(deletion.mechanism()).mechanismName();
        if (users.find(deletion.name(), mechanism).isEmpty()) {
            throw Errors.RESOURCE_NOT_FOUND.exception("The user has no password for " + mechanism);
        }
        return new ScramUsers.RemovalRecord(deletion.name(), mechanism);
    }

    private static MetadataRecord credential(ScramCredentialUpsertion wanted) {
        var mechanism = mechanism(wanted.mechanism());
        if (wanted.iterations() < mechanism.minIterations() || wanted.iterations() > mechanism.maxIterations()) {
            throw Errors.UNACCEPTABLE_CREDENTIAL.exception(
                    "The iterations must be from %d to %d".formatted(mechanism.minIterations(), mechanism.maxIterations()));
        }
        if (wanted.salt().length == 0 || wanted.saltedPassword().length == 0) {
            throw Errors.UNACCEPTABLE_CREDENTIAL.exception("The salt and the salted password must not be empty");
        }
        return ScramHashes.ofSaltedPassword(wanted.name(), mechanism.mechanismName(), wanted.iterations(), wanted.salt(),
                wanted.saltedPassword());
    }

    private static ScramMechanism mechanism(byte type) {
        return Stream.of(ScramMechanism.values()).filter(each -> each.type() == type).findFirst()
                .orElseThrow(() -> Errors.UNSUPPORTED_SASL_MECHANISM.exception("There is no SCRAM mechanism number " + type));
    }
}

import brokerfromscratch.testkit.security.SecuredCluster
import org.apache.kafka.common.TopicPartition
import org.apache.kafka.common.acl.AclOperation
import static brokerfromscratch.testkit.security.AclWords.*
import static brokerfromscratch.testkit.security.SecuredCluster.outcome

package minibroker.security;

import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;

/**
 * What a client wants to do.
 *
 * @param user such as {@code User:alice}
 * @param host the client's IP address
 * @param name of the topic, group or transactional id; the cluster has the name {@code kafka-cluster}
 */
public record Action(String user, String host, AclOperation operation, ResourceType resourceType, String name) {}

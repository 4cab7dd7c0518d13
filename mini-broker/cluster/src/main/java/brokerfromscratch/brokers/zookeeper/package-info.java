/** Apache ZooKeeper as processes beside a cluster. */
package brokerfromscratch.brokers.zookeeper;

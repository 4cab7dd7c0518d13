/** A real ZooKeeper for lab 16, and clients of it that run only when a check or a person lets them. */
package brokerfromscratch.testkit.zookeeper;

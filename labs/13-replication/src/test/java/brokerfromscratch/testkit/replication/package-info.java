/**
 * One replicated partition in virtual time: the brokers consist of the layers up to replication, and the test is the controller.
 */
package brokerfromscratch.testkit.replication;

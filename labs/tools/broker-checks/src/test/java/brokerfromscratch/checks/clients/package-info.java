/**
 * Runs the same {@link brokerfromscratch.checks.clients.Scenario}s with several client libraries: {@code lab author clients}.
 * Each library has a small program in {@code mini-broker/clients}, which is called in three ways:
 *
 * <pre>
 *   program BOOTSTRAP PREFIX PARTITIONS              plays all scenarios except those of groups and of security
 *   program member BOOTSTRAP GROUP TOPIC COUNT       is a member of a group, and leaves it after COUNT records
 *   program login BOOTSTRAP TOPIC VALUE              writes and reads a record over TLS; see SecurityScenarios
 * </pre>
 *
 * <p>Every topic's name begins with PREFIX. PARTITIONS is a file with lines "key partition": where a Java producer sends the key
 * if the topic has five partitions. The program prints these lines:
 *
 * <pre>
 *   version kafkajs 2.2.4                      the first line
 *   ok headers                                 a scenario has passed,
 *   ok from-time (read with ...)               it has passed, with a remark for the reader,
 *   skipped topics: why                        the library cannot do it,
 *   FAILED restart: what happened              it has failed
 *   kill                                       asks us to kill the broker (SIGKILL) and to start it again on the same data;
 *                                              our answer is one line: "back", or why not
 * </pre>
 *
 * <p>A member reads with {@code read_committed}, and prints "PARTITION OFFSET" for each record. It commits only the last one,
 * before it leaves. {@link brokerfromscratch.checks.clients.GroupScenarios} starts the members. The environment variable
 * {@code GROUP_PROTOCOL} is {@code classic}, or {@code consumer} for a library that has that protocol.
 */
package brokerfromscratch.checks.clients;

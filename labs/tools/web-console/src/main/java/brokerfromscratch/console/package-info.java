/**
 * The page of {@code lab console}. Start reading at {@link brokerfromscratch.console.Console}, which puts these together:
 *
 * <pre>
 *            server-sent events   ClusterWatch, ControllerWatch, GroupWatch, RecordFeed    look at the cluster
 *   browser ◀─────────────────┐   Changes, LossDetector, Events, GraphWatch                say what has happened
 *      │                      │
 *      └──── POST ────▶ WebServer ─▶ Traffic, Monitors, Topics                             use the cluster
 *                                    BrokerProcess                                         breaks it
 * </pre>
 *
 * <p>The server is Javalin, and uses only Kafka's public protocol and the brokers' metrics.
 *
 * <p>Each watch has its own thread and its own client, so a request that waits for a paused broker does not delay the others.
 * A watch publishes immutable values, and each open page gets the latest of them.
 */
package brokerfromscratch.console;

/**
 * Everything that runs during an incident.
 *
 * <pre>
 *   Fleet ──▶ Gateway ──▶ three brokers ──▶ Subscriber ("alarms", "billing")
 *   takes     a producer  BrokerService     a consumer group
 *   readings
 * </pre>
 *
 * <p>Each {@link brokerfromscratch.incidents.scene.Service} has a folder with its settings and its log. The brokers are
 * processes. The applications are threads with Kafka's own clients, so the verdict can ask them which readings were acknowledged
 * and which were handled. Start reading at {@link brokerfromscratch.incidents.scene.Scene}.
 */
package brokerfromscratch.incidents.scene;

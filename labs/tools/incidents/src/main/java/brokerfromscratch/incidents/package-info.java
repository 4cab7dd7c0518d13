/**
 * {@code lab incident}: a cluster with a problem, and a check that you have repaired it. Each package knows only those above it.
 *
 * <pre>
 *   scene     what runs: brokers, ships, applications
 *   verdict   whether it is repaired, and at what cost
 *   cases     the incidents: one class and one YAML file each. They give the answers away
 *   play      the commands, and the proof that each incident can be repaired
 * </pre>
 */
package brokerfromscratch.incidents;

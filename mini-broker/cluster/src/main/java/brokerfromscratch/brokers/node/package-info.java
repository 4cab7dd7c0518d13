/** One node of a cluster: what each kind of {@link Node} can do, its listeners and its settings. */
package brokerfromscratch.brokers.node;

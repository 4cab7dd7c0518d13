/** Graphs and alerts for the console and the incidents: a {@link Recorder} measures a cluster, and returns its {@link Past}. */
package brokerfromscratch.monitoring;

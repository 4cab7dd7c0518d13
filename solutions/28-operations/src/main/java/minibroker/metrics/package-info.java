/**
 * Layer 28: measures what a broker does, under the names that Apache Kafka uses in JMX.
 *
 * <pre>
 *   each request ──▶ MeasuredHandler ──▶ RequestMetrics ──┐
 *   each batch ────────────────────────▶ TopicMetrics ────┤
 *   metadata and logs ─────────────────▶ ReplicaMetrics ──┼──▶ Metrics.copy ──▶ JMX ──▶ exporter ──▶ Prometheus
 *   metadata ──────────────────────────▶ ClusterMetrics ──┤    loop thread      other threads
 *   the metadata log ──────────────────▶ QuorumMetrics ───┘
 * </pre>
 *
 * <p>While the broker works, it only counts. Gauges, rates and percentiles are computed when a reader asks
 * {@link minibroker.metrics.Metrics} for a copy, and only that copy leaves the event loop.
 *
 * <p>Code in lower layers: layer 00 measures how long a request was queued.
 */
package minibroker.metrics;

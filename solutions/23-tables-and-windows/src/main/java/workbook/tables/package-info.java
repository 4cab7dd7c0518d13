/**
 * An application, not a layer: watches the temperatures of refrigerated containers with Kafka Streams.
 *
 * <pre>
 *                  ┌─▶ HourlyAverages ─┬────────────────────▶ hourly-averages    each change
 *   readings ──────┤                   └─▶ HourlyReports ───▶ hourly-reports     once, when the hour is closed
 *                  └─▶ Alarms ──────────────────────────────▶ alarms
 *   containers ──────────┘
 * </pre>
 *
 * <p>Both inputs have the container as their key, so no repartition topic is needed.
 */
package workbook.tables;

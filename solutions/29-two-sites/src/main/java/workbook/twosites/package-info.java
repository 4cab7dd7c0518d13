/**
 * An application, not a layer: takes the readings of containers to two Kafka clusters that mirror each other, and loses none
 * when one of them is lost.
 *
 * <pre>
 *                   ┌─ Uplink ─▶ east:  readings   west.readings ─▶ Monitor
 *   sensors ─▶ Gateway                      │            ▲             │
 *                   │                       ▼   mirror   │             ▼ Failover, with each OffsetSync of the mirror
 *                   └─ Uplink ─▶ west:  east.readings  readings ──▶ Monitor
 * </pre>
 */
package workbook.twosites;

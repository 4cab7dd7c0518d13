/**
 * An application, not a layer: takes the readings of containers from a ship to a database, through any Kafka broker.
 *
 * <pre>
 *   sensors ─▶ Gateway ─▶ KafkaProducer ─▶ topic ─┬▶ KafkaConsumer ─▶ Monitor               offsets in the broker
 *                                                 └▶ KafkaConsumer ─▶ Totals ─▶ Database    offsets beside the data
 * </pre>
 *
 * {@link workbook.clients.ReadingSerde} converts readings to bytes and back. {@link workbook.clients.StatusSchemas} and
 * {@link workbook.clients.JsonSchema} are for a second topic, whose fields change while old ships still write to it.
 */
package workbook.clients;

/**
 * An application, not a layer: a schema registry for Avro, whose only storage is the topic {@code _schemas}.
 *
 * <pre>
 *   ship ── Framing.write ──▶ readings ──▶ Framing.read ── monitor
 *     │ schema → id                            │ id → schema
 *     └───────────────▶ Registry ◀─────────────┘
 *                        │   ├─ Evolution: may this schema join?
 *                 append │   └─ Subjects: versions and ids
 *                        ▼         ▲ replay
 *                        SchemaTopic
 * </pre>
 *
 * <p>A {@code SchemaText} from a request becomes a {@code Candidate}, which is parsed within a {@code WorkLimit}.
 *
 * <p>The REST interface is in labs/tools/registry-server, so that the labs need no web server.
 */
package workbook.schemas;

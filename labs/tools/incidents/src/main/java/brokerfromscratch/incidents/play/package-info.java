/**
 * The commands of {@code lab incident}.
 *
 * <pre>
 *   first terminal:   IncidentMain ──▶ Game ──▶ Scene, Verdict
 *                                       ▲
 *   second terminal:  IncidentMain ──▶ Mailbox (files in target/incident)
 * </pre>
 */
package brokerfromscratch.incidents.play;

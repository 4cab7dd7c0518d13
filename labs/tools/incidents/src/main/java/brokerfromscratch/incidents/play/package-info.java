/**
 * The commands of {@code lab incident}.
 *
 * <pre>
 *   first terminal:   IncidentMain ──▶ Game ──▶ Scene, Verdict
 *                                       ▲
 *   second terminal:  IncidentMain ──▶ CommandFiles (in target/incident)
 * </pre>
 */
package brokerfromscratch.incidents.play;

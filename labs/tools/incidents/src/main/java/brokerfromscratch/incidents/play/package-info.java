/**
 * The commands of {@code lab incident}.
 *
 * <pre>
 *   first terminal:   IncidentMain ──▶ GameHost ──▶ Game ──▶ Attempt ──▶ Verdict, NightOnCall
 *                                                    ▲
 *   second terminal:  IncidentMain ───────────▶ CommandFiles (in target/incident.commands)
 * </pre>
 */
package brokerfromscratch.incidents.play;

/**
 * The incidents. Play them before you read on, because each class names its cause and its repairs. The texts of a class
 * {@code HotKey} are in the resource {@code HotKey.yaml}.
 *
 * <p>To add an incident:
 *
 * <ol>
 *   <li>Write a class like {@code LargeRecord}, or extend {@code SecuredIncident} for TLS and ACLs. {@code stage} causes the
 *       problem, and {@code repairs} lists at least two repairs. Graphs begin at {@code runNormally} and mark only later changes.
 *       Override {@code findings} if readings flow despite the problem, and {@code costs} for a special price.
 *   <li>Write its texts. The report describes only symptoms; the hints say where to look, what is wrong, and what to type. A hard
 *       incident cites a public report. Each of its {@code mistakes} has conditions ({@code Mistake}) on the scene's
 *       {@code Facts}, such as {@code gateway acks is 0|1}, and a row in {@code MistakeWatchTest}.
 *   <li>Add it to {@code Catalogue}, and to the tables in README.md (which {@code ./lab incident} prints) and INSTRUCTORS.md.
 *   <li>Run {@code ./lab incident prove NAME}. Each repair must turn a red verdict green, at its declared cost, and a free one
 *       must not count as a mistake. The texts' {@code metric} must show the problem and be normal after the first repair. Unless
 *       the incident is hard, that metric must be in {@code MetricsTable.DASHBOARD}.
 * </ol>
 */
package brokerfromscratch.incidents.cases;

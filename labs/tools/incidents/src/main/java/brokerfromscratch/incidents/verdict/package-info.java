/**
 * Tells whether an incident is repaired, and what the repair has cost. It looks at the cluster and at what has become of each
 * reading, and does not know which commands the reader has typed.
 */
package brokerfromscratch.incidents.verdict;

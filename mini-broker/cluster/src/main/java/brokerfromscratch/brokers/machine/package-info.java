/** What the other packages need from this machine: ports, private files, Maven, and a clean stop of a process. */
package brokerfromscratch.brokers.machine;

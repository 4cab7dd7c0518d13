/** What the other packages need from this machine: ports, private files, Maven, and processes. */
package brokerfromscratch.brokers.machine;

/**
 * What the other packages need from this machine: ports, private files, Maven, processes and their AOT caches, and a guard for
 * web servers.
 */
package brokerfromscratch.brokers.machine;

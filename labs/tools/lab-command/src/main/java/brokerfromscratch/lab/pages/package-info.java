/**
 * The book and the slides. Maven builds them if a page has changed, and a small web server shows them on this machine.
 * It also answers the requests of the playground, whose brokers run in a process of their own.
 */
package brokerfromscratch.lab.pages;

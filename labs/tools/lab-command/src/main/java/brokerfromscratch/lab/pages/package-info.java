/**
 * The book and the slides. Maven builds them if a page has changed, and a small web server shows them on this machine.
 */
package brokerfromscratch.lab.pages;

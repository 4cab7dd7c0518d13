/** Two sites and their mirror without a broker, moved by hand: for the checks of lab 29, and for {@code lab jshell 29}. */
package brokerfromscratch.testkit.twosites;

/** For lab 27: ACLs in few words, and a broker with users. */
package brokerfromscratch.testkit.security;

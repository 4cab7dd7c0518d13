/** Checks that the commands which no build runs still name things that exist. It only reads files, and runs none of them. */
package brokerfromscratch.checks.manuals;

/** Classes and methods that TeaVM lacks. They run in the browser, and each does only as much as the brokers need. */
package brokerfromscratch.compiler.missing;

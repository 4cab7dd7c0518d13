/**
 * Forces what random calls cannot find, because it depends on threads or on real time. These classes rewrite the bytecode of a
 * lab's classes while they load them, with the JDK's {@code java.lang.classfile}.
 */
package brokerfromscratch.testkit.forced;

/**
 * Compiles the playground to JavaScript with TeaVM. The input is the bytecode that runs on a JVM; the module's README lists what
 * is added to it, and what is left out. Begin at {@code Compile}.
 */
package brokerfromscratch.compiler;

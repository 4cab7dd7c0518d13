/**
 * Commands to start a broker ({@code run}, {@code demo}) and to examine it: to see it fail ({@code break}, {@code diagnose}), to
 * look inside ({@code look}, {@code jshell}), to use Kafka's own tools ({@code kafka}, {@code compare}), and to find problems of
 * the machine ({@code doctor}).
 *
 * <p>The broker always runs in a separate process.
 */
package brokerfromscratch.lab.explore;

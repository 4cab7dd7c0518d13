/**
 * Sends lines of text to a broker and kills it halfway, while a Kafka Streams application counts the words. At the end,
 * everything is compared with what was acknowledged. The {@link brokerfromscratch.lab.demo.Finale} does the same with the
 * learner's code, and tells what that did.
 */
package brokerfromscratch.lab.demo;

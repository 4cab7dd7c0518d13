/**
 * Sends lines of text to a broker and kills it halfway, while a Kafka Streams application counts the words. At the end,
 * everything is compared with what was acknowledged.
 */
package brokerfromscratch.lab.demo;

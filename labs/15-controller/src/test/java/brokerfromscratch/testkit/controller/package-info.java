/** A cluster for lab 15 in which nothing happens until you say so. */
package brokerfromscratch.testkit.controller;

/** What an author describes in YAML: the steps of a lab with their hints, and wrong answers. */
package brokerfromscratch.lab.steps;

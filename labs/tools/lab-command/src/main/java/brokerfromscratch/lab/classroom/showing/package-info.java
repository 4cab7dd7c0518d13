/** Shows the marks. People may edit these files, so {@code OutputFiles} saves an edited one before it writes. */
package brokerfromscratch.lab.classroom.showing;

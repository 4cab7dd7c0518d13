/** Gives each submission a grade. Only its sources run: checks and finished layers are those of the clone that grades. */
package brokerfromscratch.lab.classroom.running;

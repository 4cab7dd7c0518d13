/**
 * Lessons in the finished layers, and the learner's files that are generated from them. Comments in {@code solutions} mark the
 * lessons. Each mark has its own line:
 *
 * <pre>
 *   // lesson::step3[todo="four situations; start with the newest"]       statements, up to the end of a method's body
 *   // end::step3
 *   // lesson-member::step3[]                                             complete members of a class
 *   // end::step3
 *   // tag::cut-tail[]   // end::cut-tail[]                               for the book alone
 * </pre>
 *
 * {@link brokerfromscratch.lab.marks.StandIns} has the marks around the generated lines of the book's pages.
 */
package brokerfromscratch.lab.marks;

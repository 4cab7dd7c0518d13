/**
 * The labs, and the learner's progress in them. Commands get a {@link brokerfromscratch.lab.course.CourseLab} from the
 * {@link brokerfromscratch.lab.course.Course}, and ask it to start, to check, or to hand in. Whatever differs between the two
 * kinds of lab is in {@code LayerLab} and {@code OwnBrokerLab}.
 */
package brokerfromscratch.lab.course;

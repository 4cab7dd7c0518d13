package brokerfromscratch.lab.classroom.deciding;

import brokerfromscratch.lab.classroom.platforms.Roster;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;

/**
 * What the instructor has asked for in one run.
 *
 * @param source       the folder or file that is graded
 * @param labs         those that are graded, such as {@code 02-segments}
 * @param counting     for those of them in which a file is tested
 * @param tasks        {@code YES} also makes a lab choose again which tasks it owns
 * @param forOtherLabs the files in the source that are for none of these labs
 */
public record Request(String source, SortedSet<String> labs, Map<String, Counting> counting, Choice tasks, Choice homework,
    boolean takesNewTeams, Roster roster, List<WaitingFile> forOtherLabs) {}

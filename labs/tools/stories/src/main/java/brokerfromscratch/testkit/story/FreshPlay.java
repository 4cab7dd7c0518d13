package brokerfromscratch.testkit.story;

import brokerfromscratch.testkit.random.RandomCalls;
import java.util.ArrayList;
import java.util.List;

/**
 * Plays a shortened story with new classes, whose static fields are unused, as they are in JShell.
 *
 * <p>A story and its steps cannot cross class loaders. So the method of the check is called again in a new loader, where the copy
 * of this class makes {@link Stories} play only the steps at some positions.
 */
final class FreshPlay {
    /** The seed, and then the position of each step; {@code ~position} for its simpler form. Null in the first loader. */
    private static List<Long> wanted;
    private static boolean hasPassed;

    private FreshPlay() {}

    /** Returns false also if the caller cannot be called again, for example because it has parameters. */
    static <S> boolean passes(StackWalker.StackFrame caller, SeededStory<S> story, long seed, List<S> all, List<S> some) {
        try {
            var check = RandomCalls.withNewClasses(caller.getDeclaringClass());
            var copy = check.getClassLoader().loadClass(FreshPlay.class.getName());
            var request = copy.getDeclaredField("wanted");
            var result = copy.getDeclaredField("hasPassed");
            var constructor = check.getDeclaredConstructor();
            var method = check.getDeclaredMethod(caller.getMethodName());
            List.of(request, result, constructor, method).forEach(member -> member.setAccessible(true));
            request.set(null, positions(story, seed, all, some));
            method.invoke(constructor.newInstance());
            return result.getBoolean(null);
        } catch (ReflectiveOperationException | IllegalStateException cannotBeCalled) {
            return false;
        }
    }

    private static <S> List<Long> positions(SeededStory<S> story, long seed, List<S> all, List<S> some) {
        var numbers = new ArrayList<>(List.of(seed));
        for (int i = 0; i < all.size() && numbers.size() <= some.size(); i++) {
            var next = some.get(numbers.size() - 1);
            if (next.equals(all.get(i))) {
                numbers.add((long) i);
            } else if (next.equals(story.simpler(all.get(i)))) {
                numbers.add((long) ~i);
            }
        }
        return numbers;
    }

    /** In the new loader, plays the wanted steps, and returns true. */
    static <S> boolean takesOver(SeededStory<S> story) {
        if (wanted == null) {
            return false;
        }
        var all = story.steps(wanted.get(0));
        var some = wanted.stream().skip(1).map(Long::intValue)
            .map(i -> i >= 0 ? all.get(i) : story.simpler(all.get(~i))).toList();
        hasPassed = Stories.Playing.of(story, some, wanted.get(0), false).cause() == null;
        return true;
    }
}

package brokerfromscratch.lab.classroom.running;

import brokerfromscratch.lab.tasks.TaskResult;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Deducts the tasks that {@code lab} has filled in from the points for checks. Checks judge the whole broker, so none belongs
 * to one task, and each of ours costs its share.
 *
 * @param lab   its number
 * @param tasks of this lab and those before it
 */
record FilledIn(String lab, List<TaskResult> tasks) {

    /** The steps share the fate of this lab's tasks. The moment also has the checks of the earlier labs, and so their tasks. */
    Map<Integer, Grade.Score> deduct(Map<Integer, Grade.Score> scores) {
        var own = tasks.stream().filter(task -> task.lab().equals(lab)).toList();
        var left = new TreeMap<Integer, Grade.Score>();
        var passed = 0;
        for (var step : scores.keySet()) {
            var score = scores.get(step);
            // Rounding the running sum loses less than a point in all, where rounding each step could lose one in each.
            var points = step == Grade.MOMENT ? share(score.points(), tasks)
                : share(passed + score.points(), own) - share(passed, own);
            passed += step == Grade.MOMENT ? 0 : score.points();
            left.put(step, new Grade.Score(score.title(), points, score.maxPoints()));
        }
        return left;
    }

    Optional<String> note() {
        var methods = tasks.stream().filter(this::isOurs).map(TaskResult::method).toList();
        return methods.isEmpty() ? Optional.empty()
            : Optional.of("Each task that the course filled in costs its share of the points: %s."
                .formatted(String.join(", ", methods)));
    }

    private int share(int points, List<TaskResult> among) {
        return among.isEmpty() ? points : points * (int) among.stream().filter(task -> !isOurs(task)).count() / among.size();
    }

    private boolean isOurs(TaskResult task) {
        return task.state() == TaskResult.State.FILLED_IN_BY_US;
    }
}

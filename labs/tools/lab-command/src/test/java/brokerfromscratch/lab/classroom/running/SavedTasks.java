package brokerfromscratch.lab.classroom.running;

import brokerfromscratch.lab.classroom.common.TextFiles;
import brokerfromscratch.lab.course.OwnBrokerLab;
import brokerfromscratch.lab.project.Pace;
import brokerfromscratch.lab.project.ProjectRecord;
import brokerfromscratch.lab.tasks.TaskResult;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Stores the results of quick tests as if they had run, so that a test of {@code grade} starts no process. */
public final class SavedTasks {

    private SavedTasks() {}

    public static void put(Path out, OwnBrokerLab lab, Map<String, String> sources, List<TaskResult> results) throws IOException {
        var runner = new SubmissionRunner(null, out, out.resolve(".outcomes"));
        TextFiles.write(runner.fileOfTasks(lab, sources, ProjectRecord.NONE.withPace(Pace.TASKS)),
            TextFiles.JSON.writeValueAsBytes(new SubmissionRunner.Tasks(results, false)));
    }
}

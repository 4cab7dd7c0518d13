package brokerfromscratch.incidents.play;

import brokerfromscratch.brokers.BrokerJar;
import brokerfromscratch.incidents.scene.BrokerService;
import brokerfromscratch.incidents.scene.Scene;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.course.LearnerCode;
import brokerfromscratch.lab.demo.RecordedCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** What the brokers of an incident run: the finished jar, or the learner's classes in front of the finished ones. */
record BrokerCode(Repository repository, Optional<RecordedCode> mine) {
    static BrokerCode finished(Repository repository) {
        return new BrokerCode(repository, Optional.empty());
    }

    /** Call this while the incident's folder is locked, because there is one place for the classes. */
    static BrokerCode of(Repository repository, LearnerCode code) throws IOException, InterruptedException {
        return !code.hasAny() ? finished(repository)
            : new BrokerCode(repository, Optional.of(new RecordedCode(code, repository.root().resolve("target/lab/incident"))));
    }

    Function<Path, List<String>> command() {
        return mine.map(RecordedCode::brokerWithFirstCalls).orElseGet(() -> BrokerJar.of(repository.brokerJar()));
    }

    SortedMap<String, String> sources() {
        return mine.map(RecordedCode::sources).orElseGet(TreeMap::new);
    }

    SortedMap<String, List<String>> calledIn(Scene scene) throws IOException {
        return mine.isEmpty() ? new TreeMap<>()
            : mine.get().calledBy(scene.brokers().stream().map(BrokerService::folder).toList());
    }
}

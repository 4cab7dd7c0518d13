package brokerfromscratch.lab.publish;

import static java.nio.charset.StandardCharsets.UTF_8;

import brokerfromscratch.lab.course.OwnBrokerLab;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The files that make the sources of Part VIII a Maven project that needs nothing of the course. */
final class ProjectFiles {
    /** Stands in the template for the version that follows this text in the course's own pom. */
    private static final Pattern VERSION = Pattern.compile("@([\\w.-]+)@");
    /** Listed by name, because a learner may keep a cluster's credentials in the same folder. */
    private static final List<String> DEPLOY = List.of("deploy/Dockerfile", "deploy/my-broker.yaml",
        "deploy/clients/Dockerfile", "deploy/clients/clients.yaml", "deploy/clients/client.sh");

    private ProjectFiles() {}

    static Map<String, byte[]> of(OwnBrokerLab lab) throws IOException {
        var ofCourse = Files.readString(lab.repository().root().resolve("pom.xml"));
        var files = new TreeMap<>(Map.of(".gitignore", "target/\n.idea/\n*.iml\n".getBytes(UTF_8)));
        try (var template = ProjectFiles.class.getResourceAsStream("own-broker-pom.xml")) {
            files.put("pom.xml", VERSION.matcher(new String(template.readAllBytes(), UTF_8))
                .replaceAll(name -> version(name.group(1), ofCourse)).getBytes(UTF_8));
        }
        for (var name : new String[] {"one", "node-1", "node-2", "node-3"}) {
            var file = "config/" + name + ".properties";
            files.put(file, Files.readAllBytes(lab.home().resolve(file)));
        }
        for (var file : DEPLOY) {
            if (Files.exists(lab.home().resolve(file))) {
                files.put(file, Files.readAllBytes(lab.home().resolve(file)));
            }
        }
        return files;
    }

    private static String version(String name, String pom) {
        return Pattern.compile(Pattern.quote(name) + ">([\\d.]+)<").matcher(pom).results()
            .findFirst().orElseThrow(() -> new IllegalStateException("broken invariant: pom.xml has a version of " + name))
            .group(1);
    }
}

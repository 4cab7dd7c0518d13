package brokerfromscratch.checks.manuals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathFactory;
import org.w3c.dom.NodeList;

/** The pom.xml of a folder. If that file doesn't exist, it has no profiles and no modules. */
record Pom(Path folder) {
    boolean exists() {
        return Files.isRegularFile(file());
    }

    boolean hasProfile(String id) {
        return texts("/project/profiles/profile/id").contains(id);
    }

    /** Returns true if a build of this pom with these profiles includes the other one. */
    boolean builds(Pom other, List<String> profiles) {
        return equals(other) || modules(profiles).filter(module -> other.folder.startsWith(module.folder))
            .anyMatch(module -> module.exists() && module.builds(other, profiles));
    }

    /** Returns the pom of a folder that is given relative to this one. */
    Pom resolve(String path) {
        return new Pom(folder.resolve(path).normalize());
    }

    private Stream<Pom> modules(List<String> profiles) {
        var ofProfiles = profiles.stream().map("/project/profiles/profile[id='%s']/modules/module"::formatted);
        return Stream.concat(Stream.of("/project/modules/module"), ofProfiles).flatMap(query -> texts(query).stream())
            .map(this::resolve);
    }

    private List<String> texts(String query) {
        if (!exists()) {
            return List.of();
        }
        try {
            var xml = DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder().parse(file().toFile());
            var nodes = (NodeList) XPathFactory.newDefaultInstance().newXPath().evaluate(query, xml, XPathConstants.NODESET);
            return IntStream.range(0, nodes.getLength()).mapToObj(index -> nodes.item(index).getTextContent()).toList();
        } catch (Exception e) {
            throw new IllegalStateException("cannot read " + file(), e);
        }
    }

    private Path file() {
        return folder.resolve("pom.xml");
    }
}

package brokerfromscratch.lab.slips;

import brokerfromscratch.lab.pieces.ParsedFile;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * A file, divided into its members.
 *
 * @param members   by names such as {@code Journal.append()} and {@code Journal.file}. {@code Journal} is the class's header,
 *                  and each further overload has one more apostrophe
 * @param errorLine the line of the first syntax error, or 0. After an error, the members are only javac's best guess
 */
record Outline(Source source, Map<String, Code> members, int errorLine) {
    static List<Outline> of(List<Source> sources) {
        var parsed = ParsedFile.of(sources.stream().map(Source::text).toList());
        return IntStream.range(0, sources.size()).mapToObj(index -> new Outline(sources.get(index),
            new MemberScanner(sources.get(index), parsed.get(index)).members(), parsed.get(index).errorLine())).toList();
    }
}

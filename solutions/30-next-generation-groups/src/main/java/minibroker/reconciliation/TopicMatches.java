package minibroker.reconciliation;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataImage.Topic;
import minibroker.transaction.ClientPatterns;

/** Remembers which topics each regular expression selects, until a topic is created or deleted. Loop thread only. */
final class TopicMatches {
    private static final int MAX_HEAP_BYTES = 4 << 20;
    private static final int HEAP_BYTES_PER_REGEX = 128;

    private final Map<String, List<String>> byRegex = new TreeMap<>();
    private Map<String, Topic> topics = Map.of();
    private long heapBytes;

    /** Returns the sorted names of the matching topics. */
    List<String> of(String regex, MetadataImage image) {
        if (topics != image.topics() && !topics.keySet().equals(image.topics().keySet()) || heapBytes > MAX_HEAP_BYTES) {
            byRegex.clear();
            heapBytes = 0;
        }
        topics = image.topics();
        return byRegex.computeIfAbsent(regex, this::match);
    }

    private List<String> match(String regex) {
        var names = topics.keySet().stream().filter(ClientPatterns.compile(regex).orElse(topic -> false)).toList();
        heapBytes += HEAP_BYTES_PER_REGEX + regex.length() + (long) Integer.BYTES * names.size();
        return names;
    }
}

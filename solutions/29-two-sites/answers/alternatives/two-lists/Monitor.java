package workbook.twosites;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/** Remembers what is missing between the lowest number and the highest one, instead of what has arrived. */
public final class Monitor {
    private final Map<String, Container> containers = new HashMap<>();

    private static final class Container {
        private final Set<Long> missing = new HashSet<>();
        private long lowest;
        private Reading highest;
    }

    public static Pattern topics() {
        return Pattern.compile("readings|.+\\.readings");
    }

    public boolean add(Reading reading) {
        var its = containers.computeIfAbsent(reading.container(), name -> new Container());
        if (its.highest == null) {
            its.lowest = reading.number();
            its.highest = reading;
        } else if (reading.number() > its.highest.number()) {
            LongStream.range(its.highest.number() + 1, reading.number()).forEach(its.missing::add);
            its.highest = reading;
        } else if (reading.number() < its.lowest) {
            LongStream.range(reading.number() + 1, its.lowest).forEach(its.missing::add);
            its.lowest = reading.number();
        } else {
            return its.missing.remove(reading.number());
        }
        return true;
    }

    public long count(String container) {
        var its = containers.get(container);
        return its == null ? 0 : its.highest.number() - its.lowest + 1 - its.missing.size();
    }

    public Optional<Reading> latest(String container) {
        return Optional.ofNullable(containers.get(container)).map(its -> its.highest);
    }
}

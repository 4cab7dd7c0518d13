package brokerfromscratch.checks.cluster;

import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Struct;
import org.apache.kafka.common.protocol.types.TaggedFields;
import org.apache.kafka.common.protocol.types.Type;

/**
 * Makes well-formed requests of any kind and version from their schemas. Only some fields of a request are odd, because one that
 * is odd everywhere would be refused by its handler's first check.
 */
final class OddRequests {
    private static final double[] SHARES_OF_ODD_FIELDS = {0, 0, 0.05, 0.1, 0.2, 0.5};
    /** More than a handler takes in one turn. */
    private static final int[] LONG_LISTS = {20, 120};

    private final SplittableRandom random;
    private final OddValues values;
    private double shareOfOddFields;
    private boolean hasLongList;

    OddRequests(SplittableRandom random, OddValues values) {
        this.random = random;
        this.values = values;
    }

    ApiMessage next(ApiKeys api, short version) {
        shareOfOddFields = SHARES_OF_ODD_FIELDS[random.nextInt(SHARES_OF_ODD_FIELDS.length)];
        hasLongList = false;
        var struct = struct("", api.messageType.requestSchemas()[version]);
        var bytes = ByteBuffer.allocate(struct.sizeOf());
        struct.writeTo(bytes);
        var request = api.messageType.newRequest();
        request.read(new ByteBufferAccessor(bytes.flip()), version);
        return request;
    }

    private Struct struct(String parent, Schema schema) {
        var struct = new Struct(schema);
        Stream.of(schema.fields()).forEach(field -> struct.set(field, value(parent, field.def.name, field.def.type)));
        return struct;
    }

    private Object value(String parent, String field, Type type) {
        if (type instanceof TaggedFields tagged) {
            return someOf(parent, tagged);
        }
        if (type.isNullable() && (isOdd() || values.isOftenNull(field) && random.nextBoolean())) {
            return null;
        }
        if (type instanceof Schema schema) {
            return struct(field, schema);
        }
        if (type.isArray()) {
            return list(parent, field, type.arrayElementType().orElseThrow());
        }
        return values.of(parent, field, type, isOdd());
    }

    private TreeMap<Integer, Object> someOf(String parent, TaggedFields tagged) {
        var present = new TreeMap<Integer, Object>();
        new TreeMap<Integer, Field>(tagged.fields()).forEach((tag, field) -> {
            if (isOdd()) {
                present.put(tag, value(parent, field.name, field.type));
            }
        });
        return present;
    }

    private Object[] list(String parent, String field, Type element) {
        var list = Stream.generate(() -> value(parent, field, element)).limit(length(field)).toArray();
        return list.length > 1 && random.nextBoolean() ? Collections.nCopies(list.length, list[0]).toArray() : list;
    }

    private int length(String field) {
        if (!isOdd()) {
            return values.isOftenEmpty(field) ? random.nextInt(4) / 3 : Math.max(1, random.nextInt(-2, 4));
        }
        if (hasLongList || random.nextBoolean()) {
            return 0;
        }
        hasLongList = true;                                     // one in each request, because nested lists multiply
        return LONG_LISTS[random.nextInt(LONG_LISTS.length)];
    }

    private boolean isOdd() {
        return random.nextDouble() < shareOfOddFields;
    }
}

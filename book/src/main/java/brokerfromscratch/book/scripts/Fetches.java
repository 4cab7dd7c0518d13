package brokerfromscratch.book.scripts;

import brokerfromscratch.recording.Message;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Pattern;
import minibroker.simulator.Trace;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.ResponseHeader;

/** Decodes the frames that {@link Brokers} have sent, into words that fit on an arrow. They send nothing but Fetch. */
final class Fetches {
    private static final short VERSION = ApiKeys.FETCH.latestVersion(false);
    private static final Pattern CONNECTION = Pattern.compile("10\\.0\\.0\\.(\\d):(\\d+)-10\\.0\\.0\\.(\\d):");

    private Fetches() {}

    /** Returns the last message between each two brokers, from this line of the trace on. */
    static List<Message> lastOfEachPair(Trace trace, int firstLine) {
        var lines = trace.lines();
        var last = new TreeMap<String, Message>();
        new TreeMap<>(trace.frames()).tailMap(firstLine).forEach((line, frame) -> {
            var ends = CONNECTION.matcher(lines.get(line)).results().findFirst().orElseThrow();
            var from = Integer.parseInt(ends.group(1));
            var to = Integer.parseInt(ends.group(3));
            var text = ends.group(2).equals("9092") ? response(ByteBuffer.wrap(frame)) : request(ByteBuffer.wrap(frame));
            last.put(Math.min(from, to) + " and " + Math.max(from, to), new Message(from, to, text));
        });
        return List.copyOf(last.values());
    }

    private static String request(ByteBuffer frame) {
        RequestHeader.parse(frame);
        var asked = new FetchRequestData(new ByteBufferAccessor(frame), VERSION).topics().get(0).partitions().get(0);
        var epoch = asked.lastFetchedEpoch();
        return "Fetch from " + asked.fetchOffset() + (epoch < 0 ? "" : ", last epoch " + epoch);
    }

    private static String response(ByteBuffer frame) {
        ResponseHeader.parse(frame, ApiKeys.FETCH.responseHeaderVersion(VERSION));
        var answer = new FetchResponseData(new ByteBufferAccessor(frame), VERSION).responses().get(0).partitions().get(0);
        if (answer.errorCode() != Errors.NONE.code()) {
            return Errors.forCode(answer.errorCode()).name();
        }
        if (FetchResponse.isDivergingEpoch(answer)) {
            return "epoch " + answer.divergingEpoch().epoch() + " ends at " + answer.divergingEpoch().endOffset();
        }
        var words = new ArrayList<String>();
        FetchResponse.recordsOrFail(answer).records()
            .forEach(record -> words.add(StandardCharsets.UTF_8.decode(record.value()).toString()));
        words.add("high watermark " + answer.highWatermark());
        return String.join(", ", words);
    }
}

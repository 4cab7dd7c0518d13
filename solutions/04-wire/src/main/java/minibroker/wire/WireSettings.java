package minibroker.wire;

import java.util.List;
import minibroker.runtime.Setting;
import org.apache.kafka.common.config.ConfigDef.Range;
import org.apache.kafka.common.config.ConfigDef.Type;

/** Settings for connections and requests. */
public final class WireSettings {
    public static final Setting<Integer> SOCKET_REQUEST_MAX_BYTES = Setting.of("socket.request.max.bytes", Type.INT, 100 << 20,
            Range.atLeast(1), "The size of the largest Produce request; other requests can have at most 8 MiB. "
                    + "A larger one closes its connection.");

    public static final Setting<Long> QUEUED_MAX_REQUEST_BYTES = Setting.of("queued.max.request.bytes", Type.LONG, -1L, null,
            "Memory for large requests that are being received. When it is used up, connections wait for each other. -1 means "
                    + "64 MiB, or the size of the largest request if that is more. At most half of the maximum heap size.");

    public static final Setting<Long> CONNECTIONS_MAX_IDLE_MS = Setting.of("connections.max.idle.ms", Type.LONG, 600_000L, null,
            "A connection that is idle for this long is closed; 0 or less means never.");

    public static final List<Setting<?>> ALL =
            List.of(SOCKET_REQUEST_MAX_BYTES, QUEUED_MAX_REQUEST_BYTES, CONNECTIONS_MAX_IDLE_MS);

    private WireSettings() {}
}

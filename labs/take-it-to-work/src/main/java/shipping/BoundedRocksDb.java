package shipping;

import java.util.Map;
import org.apache.kafka.streams.state.RocksDBConfigSetter;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.Cache;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.WriteBufferManager;

/** Gives all RocksDB stores of this process one budget of memory. By default, each partition of each store has its own. */
public final class BoundedRocksDb implements RocksDBConfigSetter {
    static final String BYTES = "shipping.rocksdb.bytes";

    // Static, because Kafka Streams creates an object of this class for each store.
    private static Cache cache;
    private static WriteBufferManager writeBuffers;

    // tag::budget[]
    @Override
    public void setConfig(String store, Options options, Map<String, Object> settings) {
        createOnce((Long) settings.get(BYTES));
        var files = (BlockBasedTableConfig) options.tableFormatConfig();
        options.setTableFormatConfig(files.setBlockCache(cache).setCacheIndexAndFilterBlocks(true));
        options.setWriteBufferManager(writeBuffers);
    }

    private static synchronized void createOnce(long bytes) {
        if (cache == null) {
            cache = new LRUCache(bytes, 2);                              // 2^2 shards: an index must fit into one
            writeBuffers = new WriteBufferManager(bytes / 2, cache);     // they count as part of the cache
        }
    }
    // end::budget[]

    @Override
    public void close(String store, Options options) {
        // The other stores still use the cache, so it stays open.
    }
}

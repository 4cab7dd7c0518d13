import com.github.luben.zstd.ZstdDecompressCtx;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;
import net.jpountz.lz4.LZ4Factory;
import net.jpountz.lz4.LZ4SafeDecompressor;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.Records;
import org.xerial.snappy.Snappy;

/**
 * Decompresses batches of Java's producer for the {@link Limit}, with each library's cheapest call. It reuses all buffers and
 * contexts, trusts the data, and doesn't look at the records.
 */
final class BareCodecs {
    private static final int GZIP_HEADER_BYTES = 10;
    private static final int SNAPPY_HEADER_BYTES = 16;
    private static final int LZ4_HEADER_BYTES = 7;

    private final ByteBuffer records = ByteBuffer.allocateDirect(4 << 20);
    private final Inflater gzip = new Inflater(true);
    private final LZ4SafeDecompressor lz4 = LZ4Factory.fastestInstance().safeDecompressor();
    private final ZstdDecompressCtx zstd = new ZstdDecompressCtx();

    /** Changes the position and the limit, but not the content, of the batch. */
    void decompress(CompressionType codec, ByteBuffer batch) throws IOException, DataFormatException {
        var start = DefaultRecordBatch.RECORD_BATCH_OVERHEAD;
        if (codec != CompressionType.NONE) {
            batch.limit(Records.LOG_OVERHEAD + batch.getInt(Records.SIZE_OFFSET));         // without the padding
        }
        switch (codec) {
            case NONE -> { }
            case GZIP -> {
                gzip.reset();
                gzip.setInput(batch.position(start + GZIP_HEADER_BYTES));
                gzip.inflate(records.clear());
            }
            case SNAPPY -> snappyBlocks(batch, start + SNAPPY_HEADER_BYTES);
            case LZ4 -> lz4Blocks(batch.duplicate().order(ByteOrder.LITTLE_ENDIAN), start + LZ4_HEADER_BYTES);
            case ZSTD -> zstd.decompressDirectByteBuffer(records, 0, records.capacity(), batch, start, batch.limit() - start);
        }
    }

    private void snappyBlocks(ByteBuffer batch, int start) throws IOException {
        for (int at = start; at < batch.limit(); at += Integer.BYTES + batch.getInt(at)) {
            Snappy.uncompress(batch.slice(at + Integer.BYTES, batch.getInt(at)), records.clear());
        }
    }

    /** A negative length marks a block that isn't compressed, and 0 the end. */
    private void lz4Blocks(ByteBuffer batch, int start) {
        for (int at = start; batch.getInt(at) != 0; at += Integer.BYTES + (batch.getInt(at) & Integer.MAX_VALUE)) {
            if (batch.getInt(at) > 0) {
                lz4.decompress(batch, at + Integer.BYTES, batch.getInt(at), records.clear(), 0, records.capacity());
            }
        }
    }
}

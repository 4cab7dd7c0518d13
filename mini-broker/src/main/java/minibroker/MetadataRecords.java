package minibroker;

import minibroker.idempotence.ProducerIdsRecord;
import minibroker.metadata.MetadataRecordCodec;
import minibroker.reassignment.ReassignmentRecord;

/** The kinds of metadata records of all layers. Their numbers are on disk, so they never change. */
public final class MetadataRecords {
    private MetadataRecords() {
    }

    /** Returns the codec for all of them. Later layers register theirs here. */
    public static MetadataRecordCodec codec() {
        return Security.withRecords(new MetadataRecordCodec()).with(15, ProducerIdsRecord.class)
                .with(30, ReassignmentRecord.class).with(31, ReassignmentRecord.Ended.class);
    }
}

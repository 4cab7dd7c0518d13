package workbook.schemas;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.EncoderFactory;
import org.apache.kafka.common.errors.SerializationException;

/** Short forms of the calls to Avro's library. */
public final class Avro {
    private Avro() {}

    public static Schema parse(String json) {
        return new Schema.Parser().parse(json);
    }

    /** Returns the values of the fields, one after the other, without names or types. */
    public static byte[] encode(GenericRecord record) {
        var bytes = new ByteArrayOutputStream();
        try {
            new GenericDatumWriter<>(record.getSchema()).write(record, EncoderFactory.get().directBinaryEncoder(bytes, null));
        } catch (IOException | RuntimeException e) {
            throw new SerializationException("the record does not fit its schema: " + e.getMessage(), e);
        }
        return bytes.toByteArray();
    }

    /** Takes the bytes apart with the writer's schema, and returns a record with the fields of the reader's. */
    public static GenericRecord decode(byte[] bytes, Schema writer, Schema reader) {
        try {
            return new GenericDatumReader<GenericRecord>(writer, reader)
                .read(null, DecoderFactory.get().binaryDecoder(bytes, null));
        } catch (IOException | RuntimeException e) {
            throw new SerializationException("Avro cannot read these bytes: " + e, e);
        }
    }
}

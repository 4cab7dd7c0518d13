import minibroker.record.Record
Record reading(long offset, String key, String value) {
    return new Record(offset, 0, ByteBuffer.wrap(key.getBytes()), value == null ? null : ByteBuffer.wrap(value.getBytes()), List.of());
}

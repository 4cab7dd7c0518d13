package minibroker.transaction;

/** A producer as its requests name it. Id and epoch are -1 if it has none yet. */
record TransactionalProducer(String transactionalId, long id, short epoch) {}

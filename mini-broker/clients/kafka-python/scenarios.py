"""The scenarios of mini-broker/CLIENTS.md with kafka-python. Call: python scenarios.py BOOTSTRAP PREFIX PARTITIONS

BOOTSTRAP is the broker's address. Every topic's name begins with PREFIX. Each line of the file PARTITIONS has a key and the
partition, of 5, that a Java producer chooses for it. The program prints one line for each scenario: "ok NAME", "ok NAME
(remark)", "FAILED NAME: what happened" or "skipped NAME: why". The line "kill" asks the caller to kill the broker and to start it
again; the answer is one line of input.

Called as "python scenarios.py member BOOTSTRAP GROUP TOPIC COUNT", it is a member of a consumer group: see member().
"""
import logging
import sys
import time

import kafka
from kafka import KafkaAdminClient, KafkaConsumer, KafkaProducer, OffsetAndMetadata, TopicPartition
from kafka.errors import MessageSizeTooLargeError, NodeNotReadyError, ProducerFencedError, TopicAlreadyExistsError

import login

# A batch may have max.message.bytes = 1048588 bytes; 61 are its header, 11 are what one record without key and headers adds.
LARGEST_VALUE = 1048588 - 61 - 11
PATIENCE_S = 40
ALL_BYTES = bytes(range(256))


class Skipped(Exception):
    pass


def print_version():
    print("version kafka-python " + kafka.__version__)


def main():
    print_version()
    scenario("metadata", metadata)
    scenario("topics", topics)
    for name, acks in [("acks-0", 0), ("acks-1", 1), ("acks-all", "all")]:
        scenario(name, lambda: same_back(name, lines(10), acks=acks, enable_idempotence=False))
    scenario("partitioner", partitioner)
    for codec in ["none", "gzip", "snappy", "lz4", "zstd"]:
        scenario("codec-" + codec, lambda: same_back("codec-" + codec, lines(1000) + [{"value": ALL_BYTES}],
                                                     compression_type=None if codec == "none" else codec, linger_ms=100))
    scenario("from-earliest", lambda: reads_from("from-earliest", lambda consumer, at: consumer.seek_to_beginning(at), 0))
    scenario("from-latest", from_latest)
    scenario("from-offset", lambda: reads_from("from-offset", lambda consumer, at: consumer.seek(at, 7), 7))
    scenario("from-time", lambda: reads_from("from-time", lambda consumer, at: consumer.seek(
        at, consumer.offsets_for_times({at: time_of(5)})[at].offset), 5))
    scenario("long-poll", lambda: wakes(new_topic("long-poll"), 0))
    scenario("large", lambda: same_back("large", [{"value": b"x" * LARGEST_VALUE}], max_request_size=2_000_000))
    scenario("too-large", too_large)
    scenario("headers", lambda: same_back("headers", [
        {"value": b"v", "headers": [("a", b"1"), ("a", b"2"), ("bytes", ALL_BYTES)]}]))
    # the library rejects a record that has neither key nor value
    scenario("nulls", lambda: same_back("nulls", [{"value": b"no key"}, {"key": b"no value"}, {"key": b"", "value": b""}]))
    scenario("timestamps", lambda: same_back("timestamps", timed()))
    scenario("idempotent", lambda: same_back("idempotent", lines(1000), enable_idempotence=True))
    scenario("restart", restart)
    scenario("commit", commit)
    scenario("abort", abort)
    scenario("fencing", fencing)
    scenario("read-process-write", read_process_write)


# ---- groups ----

def member(group, topic, count):
    """Joins the group and prints partition and offset of each record. After count records, commits the last one and leaves."""
    consumer = KafkaConsumer(topic, bootstrap_servers=BOOTSTRAP, group_id=group, auto_offset_reset="earliest",
                             enable_auto_commit=False, session_timeout_ms=3000, heartbeat_interval_ms=300, max_poll_records=1,
                             isolation_level="read_committed")
    for _ in range(count):
        record = next(consumer)
        print(record.partition, record.offset, flush=True)
    consumer.commit()
    consumer.close()


# ---- topics ----

def metadata():
    topic = new_topic("metadata", 3)
    broker = admin.describe_cluster()["brokers"][0]
    expect("address", "%s:%d" % (broker["host"], broker["port"]), BOOTSTRAP)
    expect("partitions", len(admin.describe_topics([topic])[0]["partitions"]), 3)


def topics():
    topic = new_topic("topics", 3)
    expect_error(TopicAlreadyExistsError, lambda: new_topic("topics", 3))
    await_listed(topic, True)
    admin.delete_topics([topic])
    await_listed(topic, False)


def await_listed(topic, expected):
    """Asks until the list of topics is as expected: Kafka's brokers may learn later than its controller."""
    deadline = time.monotonic() + PATIENCE_S
    while (topic in admin.list_topics()) != expected:
        if time.monotonic() > deadline:
            raise AssertionError("%d s later, listed is still %s" % (PATIENCE_S, not expected))
        time.sleep(0.05)


# ---- producing ----

def partitioner():
    topic = new_topic("partitioner", 5)
    with open(PARTITIONS_FILE, encoding="utf-8") as file:
        expected = [line.split() for line in file if line.strip()]
    sent = send(topic, [{"key": key.encode(), "value": key.encode()} for key, _ in expected])
    expect("partitions", [str(metadata.partition) for metadata in sent], [partition for _, partition in expected])


def too_large():
    topic = new_topic("too-large")
    expect_error(MessageSizeTooLargeError,
                 lambda: send(topic, [{"value": b"x" * (LARGEST_VALUE + 1)}], max_request_size=2_000_000))


def restart():
    """500 records are acknowledged and 500 more are sent when the broker is killed: each is there once, in order."""
    topic = new_topic("restart")
    with producer_with(enable_idempotence=True) as producer:
        acknowledged(queue(producer, topic, lines(1000)[:500]))
        sent = queue(producer, topic, lines(1000)[500:])
        print("kill", flush=True)
        answer = sys.stdin.readline().strip()
        if answer != "back":
            raise Skipped(answer or "nobody answered")
        acknowledged(sent)
    read_back(topic, lines(1000))


# ---- reading ----

def reads_from(name, seek, first):
    """Ten records, a second apart by their own time; after seek, the first one read is number first."""
    topic = new_topic(name)
    send(topic, timed())
    read_back(topic, timed()[first:], seek)


def from_latest():
    topic = new_topic("from-latest")
    send(topic, timed())
    with consumer_of(topic) as consumer:
        expect("end offset", consumer.end_offsets([TopicPartition(topic, 0)]), {TopicPartition(topic, 0): 10})
    wakes(topic, 10)


def wakes(topic, offset):
    """A fetch that finds nothing waits up to 10 s, and is answered as soon as something is appended."""
    consumer = consumer_of(topic, fetch_max_wait_ms=10_000)
    consumer.seek(TopicPartition(topic, 0), offset)
    expect("before any was sent", consumer.poll(1000), {})
    send(topic, [{"value": b"wake up"}])
    began = time.monotonic()
    records = consumer.poll(PATIENCE_S * 1000)
    waited = time.monotonic() - began
    consumer.close()
    expect("values", [record.value for batch in records.values() for record in batch], [b"wake up"])
    if waited > 3:
        raise AssertionError("received %.1f s after the record was acknowledged" % waited)


# ---- transactions ----

def commit():
    both = [new_topic("commit"), new_topic("commit-too")]
    with transactional(both[0]) as producer:
        begin(producer, lines(10), *both)
        producer.commit_transaction()
    for topic in both:
        read_back(topic, lines(10), isolation_level="read_committed")


def abort():
    topic = new_topic("abort")
    with transactional(topic) as producer:
        begin(producer, lines(3), topic)
        producer.abort_transaction()
        begin(producer, lines(10), topic)
        producer.commit_transaction()
    read_back(topic, lines(10), isolation_level="read_committed")


def fencing():
    topic = new_topic("fencing")
    with transactional(topic) as old:
        begin(old, lines(3), topic)
        with transactional(topic) as successor:
            begin(successor, lines(10), topic)
            successor.commit_transaction()
        expect_error(ProducerFencedError, old.commit_transaction)
    read_back(topic, lines(10), isolation_level="read_committed")


def read_process_write():
    source, target = new_topic("source"), new_topic("target")
    send(source, lines(10))
    for commits in [True, False, True]:
        process_five(source, target, commits)
    read_back(target, [{"value": line["value"].upper()} for line in lines(10)], isolation_level="read_committed")


def process_five(source, target, commits):
    """Joins the group, and writes its next five records in upper case, in one transaction with their offsets."""
    consumer = KafkaConsumer(source, bootstrap_servers=BOOTSTRAP, group_id=source, auto_offset_reset="earliest",
                             enable_auto_commit=False, isolation_level="read_committed", consumer_timeout_ms=PATIENCE_S * 1000)
    with transactional(target) as producer, consumer:
        records = [next(consumer) for _ in range(5)]
        begin(producer, [{"value": record.value.upper()} for record in records], target)
        offsets = {TopicPartition(source, 0): OffsetAndMetadata(records[-1].offset + 1, "", -1)}
        producer.send_offsets_to_transaction(offsets, consumer.group_metadata())
        if commits:
            producer.commit_transaction()
        else:
            producer.abort_transaction()


def transactional(name):
    producer = producer_with(transactional_id=name)
    producer.init_transactions()
    return producer


def begin(producer, records, *targets):
    """Begins a transaction, and waits until the records are in each of these topics."""
    producer.begin_transaction()
    for topic in targets:
        acknowledged(queue(producer, topic, records))


# ---- what all scenarios use ----

def new_topic(name, partitions=1):
    """Creates a topic. It retries because, after a broker's restart, the admin client fails until its reconnect backoff ends."""
    topic = PREFIX + "-" + name
    deadline = time.monotonic() + PATIENCE_S
    while True:
        try:
            admin.create_topics({topic: {"num_partitions": partitions, "replication_factor": 1}})
            return topic
        except NodeNotReadyError:
            if time.monotonic() > deadline:
                raise
            time.sleep(0.05)


def producer_with(**settings):
    return KafkaProducer(bootstrap_servers=BOOTSTRAP, **settings)


def queue(producer, topic, records):
    return [producer.send(topic, **record) for record in records]


def acknowledged(sent):
    """Waits until each record has its answer; raises the first error."""
    return [future.get(PATIENCE_S) for future in sent]


def send(topic, records, **settings):
    with producer_with(**settings) as producer:
        return acknowledged(queue(producer, topic, records))


def consumer_of(topic, **settings):
    consumer = KafkaConsumer(bootstrap_servers=BOOTSTRAP, auto_offset_reset="none", **settings)
    consumer.assign([TopicPartition(topic, 0)])
    return consumer


def read_back(topic, expected, seek=lambda consumer, at: consumer.seek(at, 0), **settings):
    got = []
    deadline = time.monotonic() + PATIENCE_S
    with consumer_of(topic, **settings) as consumer:
        seek(consumer, TopicPartition(topic, 0))
        while len(got) < len(expected) and time.monotonic() < deadline:
            got += [record for batch in consumer.poll(200).values() for record in batch]
    expect("records", len(got), len(expected))
    for i, (record, sent) in enumerate(zip(got, expected)):
        time_ms = record.timestamp if "timestamp_ms" in sent else None
        expect("record %d" % i, (record.key, record.value, list(record.headers), time_ms),
               (sent.get("key"), sent.get("value"), sent.get("headers", []), sent.get("timestamp_ms")))


def same_back(name, records, **settings):
    topic = new_topic(name)
    send(topic, records, **settings)
    read_back(topic, records)


def lines(count):
    return [{"value": b"line %d of a text that repeats itself" % i} for i in range(count)]


def timed():
    return [{**record, "timestamp_ms": time_of(i)} for i, record in enumerate(lines(10))]


def time_of(number):
    """A second for each number, in the year 2023; milliseconds."""
    return 1_700_000_000_000 + number * 1000


def expect(what, got, expected):
    if got != expected:
        raise AssertionError("%s: %.200r instead of %.200r" % (what, got, expected))


def expect_error(error, run):
    try:
        run()
    except error:
        return
    raise AssertionError("no " + error.__name__)


def scenario(name, run):
    try:
        run()
        print("ok " + name, flush=True)
    except Skipped as why:
        print("skipped %s: %s" % (name, why), flush=True)
    except Exception as error:  # whatever it is, the scenario has failed, and the next one is tried
        print("FAILED %s: %s" % (name, str(error).replace("\n", " ") or repr(error)), flush=True)


logging.disable()  # while the broker is away, the library would report each failed connection
if sys.argv[1] == "member":
    BOOTSTRAP = sys.argv[2]
    member(sys.argv[3], sys.argv[4], int(sys.argv[5]))
elif sys.argv[1] == "login":
    print_version()
    login.main(*sys.argv[2:])
else:
    BOOTSTRAP, PREFIX, PARTITIONS_FILE = sys.argv[1:4]
    admin = KafkaAdminClient(bootstrap_servers=BOOTSTRAP)
    main()

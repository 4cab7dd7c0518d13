"""The scenarios of mini-broker/CLIENTS.md with aiokafka. Call: python scenarios.py BOOTSTRAP PREFIX PARTITIONS

BOOTSTRAP is the broker's address. Every topic's name begins with PREFIX. Each line of the file PARTITIONS has a key and the
partition, of 5, that a Java producer chooses for it. The program prints one line for each scenario: "ok NAME", "ok NAME
(remark)", "FAILED NAME: what happened" or "skipped NAME: why". The line "kill" asks the caller to kill the broker and to start it
again; the answer is one line of input.

Called as "python scenarios.py member BOOTSTRAP GROUP TOPIC COUNT", it is a member of a consumer group: see member().
"""
import asyncio
import importlib.metadata
import logging
import sys
import time

from aiokafka import AIOKafkaConsumer, AIOKafkaProducer, TopicPartition
from aiokafka.admin import AIOKafkaAdminClient, NewTopic
from aiokafka.errors import MessageSizeTooLargeError, ProducerFenced, TopicAlreadyExistsError, for_code

import login

# A batch may have max.message.bytes = 1048588 bytes; 61 are its header, 11 are what one record without key and headers adds.
LARGEST_VALUE = 1048588 - 61 - 11
ANY_SIZE = {"max_request_size": 2_000_000, "max_batch_size": 2_000_000}
PATIENCE_S = 40
ALL_BYTES = bytes(range(256))


class Skipped(Exception):
    pass


def print_version():
    print("version aiokafka " + importlib.metadata.version("aiokafka"))


async def main():
    print_version()
    await scenario("metadata", metadata())
    await scenario("topics", topics())
    for name, acks in [("acks-0", 0), ("acks-1", 1), ("acks-all", "all")]:
        await scenario(name, same_back(name, lines(10), acks=acks))
    await scenario("partitioner", partitioner())
    for codec in ["none", "gzip", "snappy", "lz4", "zstd"]:
        await scenario("codec-" + codec, same_back("codec-" + codec, lines(1000) + [{"value": ALL_BYTES}],
                                                   compression_type=None if codec == "none" else codec))
    await scenario("from-earliest", reads_from("from-earliest", lambda consumer, at: consumer.seek_to_beginning(at), 0))
    await scenario("from-latest", from_latest())
    await scenario("from-offset", reads_from("from-offset", seek_to(7), 7))
    await scenario("from-time", reads_from("from-time", seek_to_time, 5))
    await scenario("long-poll", long_poll())
    await scenario("large", same_back("large", [{"value": b"x" * LARGEST_VALUE}], **ANY_SIZE))
    await scenario("too-large", too_large())
    await scenario("headers", same_back("headers", [
        {"value": b"v", "headers": [("a", b"1"), ("a", b"2"), ("bytes", ALL_BYTES)]}]))
    # the library rejects a record that has neither key nor value
    await scenario("nulls", same_back("nulls", [{"value": b"no key"}, {"key": b"no value"}, {"key": b"", "value": b""}]))
    await scenario("timestamps", same_back("timestamps", timed()))
    await scenario("idempotent", same_back("idempotent", lines(1000), enable_idempotence=True))
    await scenario("restart", restart())
    await scenario("commit", commit())
    await scenario("abort", abort())
    await scenario("fencing", fencing())
    await scenario("read-process-write", read_process_write())


# ---- groups ----

async def member(group, topic, count):
    """Joins the group and prints partition and offset of each record. After count records, commits the last one and leaves."""
    consumer = AIOKafkaConsumer(topic, bootstrap_servers=BOOTSTRAP, group_id=group, auto_offset_reset="earliest",
                                enable_auto_commit=False, session_timeout_ms=3000, heartbeat_interval_ms=300,
                                isolation_level="read_committed")
    async with consumer:
        for _ in range(count):
            record = await consumer.getone()
            print(record.partition, record.offset, flush=True)
        await consumer.commit()


# ---- topics ----

async def metadata():
    topic = await new_topic("metadata", 3)
    broker = (await admin.describe_cluster())["brokers"][0]
    expect("address", "%s:%d" % (broker["host"], broker["port"]), BOOTSTRAP)
    expect("partitions", len((await admin.describe_topics([topic]))[0]["partitions"]), 3)


async def topics():
    topic = await new_topic("topics", 3)
    await expect_error(TopicAlreadyExistsError, new_topic("topics", 3))
    await await_listed(topic, True)
    await admin.delete_topics([topic])
    await await_listed(topic, False)


async def await_listed(topic, expected):
    """Asks until the list of topics is as expected: Kafka's brokers may learn later than its controller."""
    while (topic in await admin.list_topics()) != expected:
        await asyncio.sleep(0.05)


# ---- producing ----

async def partitioner():
    topic = await new_topic("partitioner", 5)
    with open(PARTITIONS_FILE, encoding="utf-8") as file:
        expected = [line.split() for line in file if line.strip()]
    sent = await send(topic, [{"key": key.encode(), "value": key.encode()} for key, _ in expected])
    expect("partitions", [str(metadata.partition) for metadata in sent], [partition for _, partition in expected])


async def too_large():
    topic = await new_topic("too-large")
    await expect_error(MessageSizeTooLargeError, send(topic, [{"value": b"x" * (LARGEST_VALUE + 1)}], **ANY_SIZE))


async def restart():
    """500 records are acknowledged and 500 more are sent when the broker is killed: each is there once, in order."""
    topic = await new_topic("restart")
    async with AIOKafkaProducer(bootstrap_servers=BOOTSTRAP, enable_idempotence=True) as producer:
        await asyncio.gather(*await queue(producer, topic, lines(1000)[:500]))
        sent = await queue(producer, topic, lines(1000)[500:])
        print("kill", flush=True)
        answer = (await asyncio.to_thread(sys.stdin.readline)).strip()
        if answer != "back":
            raise Skipped(answer or "nobody answered")
        await asyncio.gather(*sent)
    await read_back(topic, lines(1000))


# ---- reading ----

async def reads_from(name, seek, first):
    """Ten records, a second apart by their own time; after seek, the first one read is number first."""
    topic = await new_topic(name)
    await send(topic, timed())
    await read_back(topic, timed()[first:], seek)


def seek_to(offset):
    async def seek(consumer, at):
        consumer.seek(at, offset)
    return seek


async def seek_to_time(consumer, at):
    found = await consumer.offsets_for_times({at: time_of(5)})
    consumer.seek(at, found[at].offset)


async def from_latest():
    topic = await new_topic("from-latest")
    await send(topic, timed())
    async with reader() as consumer:
        at = TopicPartition(topic, 0)
        expect("end offset", await consumer.end_offsets([at]), {at: 10})
    await wakes(topic, 10)


async def long_poll():
    await wakes(await new_topic("long-poll"), 0)


async def wakes(topic, offset):
    """A fetch that finds nothing waits up to 10 s, and is answered as soon as something is appended."""
    async with reader(fetch_max_wait_ms=10_000) as consumer:
        consumer.assign([TopicPartition(topic, 0)])
        consumer.seek(TopicPartition(topic, 0), offset)
        expect("before any was sent", await consumer.getmany(timeout_ms=1000), {})
        await send(topic, [{"value": b"wake up"}])
        began = time.monotonic()
        record = await consumer.getone()
        waited = time.monotonic() - began
    expect("value", record.value, b"wake up")
    if waited > 3:
        raise AssertionError("received %.1f s after the record was acknowledged" % waited)


# ---- transactions ----

async def commit():
    both = [await new_topic("commit"), await new_topic("commit-too")]
    async with transactional(both[0]) as producer:
        await begin(producer, lines(10), *both)
        await producer.commit_transaction()
    for topic in both:
        await read_back(topic, lines(10), isolation_level="read_committed")


async def abort():
    topic = await new_topic("abort")
    async with transactional(topic) as producer:
        await begin(producer, lines(3), topic)
        await producer.abort_transaction()
        await begin(producer, lines(10), topic)
        await producer.commit_transaction()
    await read_back(topic, lines(10), isolation_level="read_committed")


async def fencing():
    topic = await new_topic("fencing")
    async with transactional(topic) as old:
        await begin(old, lines(3), topic)
        async with transactional(topic) as successor:
            await begin(successor, lines(10), topic)
            await successor.commit_transaction()
        await expect_error(ProducerFenced, old.commit_transaction())
    await read_back(topic, lines(10), isolation_level="read_committed")


async def read_process_write():
    source, target = await new_topic("source"), await new_topic("target")
    await send(source, lines(10))
    for commits in [True, False, True]:
        await process_five(source, target, commits)
    await read_back(target, [{"value": line["value"].upper()} for line in lines(10)], isolation_level="read_committed")


async def process_five(source, target, commits):
    """Joins the group, and writes its next five records in upper case, in one transaction with their offsets."""
    consumer = AIOKafkaConsumer(source, bootstrap_servers=BOOTSTRAP, group_id=source, auto_offset_reset="earliest",
                                enable_auto_commit=False, isolation_level="read_committed")
    async with transactional(target) as producer, consumer:
        records = [await consumer.getone() for _ in range(5)]
        await begin(producer, [{"value": record.value.upper()} for record in records], target)
        offsets = {TopicPartition(source, 0): records[-1].offset + 1}
        await producer.send_offsets_to_transaction(offsets, source)
        if commits:
            await producer.commit_transaction()
        else:
            await producer.abort_transaction()


def transactional(name):
    return AIOKafkaProducer(bootstrap_servers=BOOTSTRAP, transactional_id=name)


async def begin(producer, records, *targets):
    """Begins a transaction, and waits until the records are in each of these topics."""
    await producer.begin_transaction()
    for topic in targets:
        await asyncio.gather(*await queue(producer, topic, records))


# ---- what all scenarios use ----

async def new_topic(name, partitions=1):
    topic = PREFIX + "-" + name
    response = await admin.create_topics([NewTopic(topic, partitions, 1)])
    error = response.topic_errors[0][1]
    if error:
        raise for_code(error)
    return topic


async def queue(producer, topic, records):
    return [await producer.send(topic, **record) for record in records]


async def send(topic, records, **settings):
    async with AIOKafkaProducer(bootstrap_servers=BOOTSTRAP, linger_ms=20, **settings) as producer:
        return await asyncio.gather(*await queue(producer, topic, records))


def reader(**settings):
    return AIOKafkaConsumer(bootstrap_servers=BOOTSTRAP, auto_offset_reset="none", **settings)


async def read_back(topic, expected, seek=seek_to(0), **settings):
    async with reader(**settings) as consumer:
        consumer.assign([TopicPartition(topic, 0)])
        await seek(consumer, TopicPartition(topic, 0))
        for i, sent in enumerate(expected):
            record = await consumer.getone()
            time_ms = record.timestamp if "timestamp_ms" in sent else None
            expect("record %d" % i, (record.key, record.value, list(record.headers), time_ms),
                   (sent.get("key"), sent.get("value"), sent.get("headers", []), sent.get("timestamp_ms")))


async def same_back(name, records, **settings):
    topic = await new_topic(name)
    await send(topic, records, **settings)
    await read_back(topic, records)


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


async def expect_error(error, run):
    try:
        await run
    except error:
        return
    raise AssertionError("no " + error.__name__)


async def scenario(name, run):
    try:
        await asyncio.wait_for(run, PATIENCE_S)
        print("ok " + name, flush=True)
    except Skipped as why:
        print("skipped %s: %s" % (name, why), flush=True)
    except Exception as error:  # whatever it is, the scenario has failed, and the next one is tried
        print("FAILED %s: %s" % (name, str(error).replace("\n", " ") or repr(error)), flush=True)


async def start():
    global admin
    admin = AIOKafkaAdminClient(bootstrap_servers=BOOTSTRAP)
    await admin.start()
    await main()
    await admin.close()


logging.disable()  # while the broker is away, the library would report each failed connection
if sys.argv[1] == "member":
    BOOTSTRAP = sys.argv[2]
    asyncio.run(member(sys.argv[3], sys.argv[4], int(sys.argv[5])))
elif sys.argv[1] == "login":
    print_version()
    login.main(*sys.argv[2:])
else:
    BOOTSTRAP, PREFIX, PARTITIONS_FILE = sys.argv[1:4]
    asyncio.run(start())

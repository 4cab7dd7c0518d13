// The scenarios of mini-broker/CLIENTS.md with kafkajs. Call: node scenarios.js BOOTSTRAP PREFIX PARTITIONS
//
// BOOTSTRAP is the broker's address. Every topic's name begins with PREFIX. Each line of the file PARTITIONS has a key and the
// partition, of 5, that a Java producer chooses for it. The program prints one line for each scenario: "ok NAME", "ok NAME
// (remark)", "FAILED NAME: what happened" or "skipped NAME: why". The line "kill" asks the caller to kill the broker and to start
// it again; the answer is one line of input.
//
// Called as "node scenarios.js member BOOTSTRAP GROUP TOPIC COUNT", it is a member of a consumer group: see member().
const assert = require('node:assert');
const fs = require('node:fs');
const readline = require('node:readline');
const { CompressionCodecs, CompressionTypes, Kafka, KafkaJSProtocolError, Partitioners, logLevel } = require('kafkajs');

CompressionCodecs[CompressionTypes.Snappy] = require('kafkajs-snappy');

// A batch may have max.message.bytes = 1048588 bytes; 61 are its header, 11 are what one record without key and headers adds.
const LARGEST_VALUE = 1048588 - 61 - 11;
const PATIENCE_MS = 40_000;
const WITHOUT_DUPLICATES = { idempotent: true, maxInFlightRequests: 1 };
const NO_PLUG_IN = 'kafkajs leaves it to a plug-in that compiles native code when it is installed';

const isMember = process.argv[2] === 'member';
const [bootstrap, prefix, partitionsFile] = process.argv.slice(isMember ? 3 : 2);
const kafka = new Kafka({ clientId: 'scenarios', brokers: [bootstrap], logLevel: logLevel.NOTHING,
  retry: { retries: 20, maxRetryTime: 1000 } });               // a broker that starts again may take longer than five tries
const admin = kafka.admin();

class Skipped extends Error {}

async function main() {
  console.log(`version kafkajs ${require('kafkajs/package.json').version}`);
  if (process.argv[2] === 'login') {
    return require('./login')(...process.argv.slice(3));
  }
  await admin.connect();
  await scenario('metadata', metadata);
  await scenario('topics', topics);
  for (const [name, acks] of [['acks-0', 0], ['acks-1', 1], ['acks-all', -1]]) {
    await scenario(name, () => acknowledged(name, acks));
  }
  await scenario('partitioner', partitioner);
  await scenario('codec-none', () => codec('codec-none', CompressionTypes.None));
  await scenario('codec-gzip', () => codec('codec-gzip', CompressionTypes.GZIP));
  await scenario('codec-snappy', () => codec('codec-snappy', CompressionTypes.Snappy));
  await scenario('codec-lz4', () => skip(NO_PLUG_IN));
  await scenario('codec-zstd', () => skip(NO_PLUG_IN));
  await scenario('from-earliest', () => readsFrom('from-earliest', offsetNamed('low'), 0));
  await scenario('from-latest', fromLatest);
  await scenario('from-offset', () => readsFrom('from-offset', () => 7, 7));
  await scenario('from-time', () => readsFrom('from-time', offsetAt(timeOf(5)), 5));
  await scenario('long-poll', longPoll);
  await scenario('large', large);
  await scenario('too-large', tooLarge);
  await scenario('headers', headers);
  await scenario('nulls', nulls);
  await scenario('timestamps', () => sameBack('timestamps', timed()));
  await scenario('idempotent', idempotent);
  await scenario('restart', restart);
  await scenario('commit', commit);
  await scenario('abort', abort);
  await scenario('fencing', fencing);
  await scenario('read-process-write', readProcessWrite);
  await admin.disconnect();
}

// ---- groups ----

// Joins the group and prints partition and offset of each record. After count records, commits the last one and leaves.
async function member(groupId, topic, count) {
  const consumer = kafka.consumer({ groupId, sessionTimeout: 3000, heartbeatInterval: 300, maxWaitTimeInMs: 300 });
  await consumer.connect();
  await consumer.subscribe({ topics: [topic], fromBeginning: true });
  await new Promise((resolve, reject) => consumer.run({ autoCommit: false, eachMessage: async ({ partition, message }) => {
    if (count > 0) {
      console.log(`${partition} ${message.offset}`);
      count--;
      if (count === 0) {
        await consumer.commitOffsets([{ topic, partition, offset: String(Number(message.offset) + 1) }]);
        resolve();
      }
    }
  } }).catch(reject));
  await consumer.disconnect();
}

// ---- topics ----

async function metadata() {
  const topic = await newTopic('metadata', 3);
  const { brokers } = await admin.describeCluster();
  assert.equal(`${brokers[0].host}:${brokers[0].port}`, bootstrap);
  const found = await admin.fetchTopicMetadata({ topics: [topic] });
  assert.equal(found.topics[0].partitions.length, 3);
}

async function topics() {
  const topic = await newTopic('topics', 3);
  const again = await admin.createTopics({ topics: [{ topic, numPartitions: 3 }] });
  assert.equal(again, false, 'created twice');
  await admin.deleteTopics({ topics: [topic] });
  await listed(topic, false);
}

// Asks until the list of topics is as expected: Kafka's brokers may learn later than its controller.
async function listed(topic, expected) {
  while ((await admin.listTopics()).includes(topic) !== expected) {
    await pause(50);
  }
}

// ---- producing ----

async function acknowledged(name, acks) {
  const topic = await newTopic(name);
  await send({ topic, acks, messages: lines(10) });
  await readBack(topic, 0, lines(10));
}

async function partitioner() {
  const topic = await newTopic('partitioner', 5);
  const expected = fs.readFileSync(partitionsFile, 'utf8').trim().split(/\r?\n/).map(line => line.split(' '));
  const batch = { topic, messages: expected.map(([key]) => ({ key, value: key })) };
  await producing(WITHOUT_DUPLICATES, producer => producer.send(batch));      // a retry sends the records of all partitions again
  const found = await read(topic, 0, expected.length);
  assert.deepEqual(found.map(message => [message.key.toString(), String(message.partition)]).sort(), expected.sort());
}

async function codec(name, compression) {
  const topic = await newTopic(name);
  const messages = [...lines(1000), { value: allBytes() }];
  await send({ topic, compression, messages });
  await readBack(topic, 0, messages);
}

async function large() {
  const topic = await newTopic('large');
  const messages = [{ value: Buffer.alloc(LARGEST_VALUE, 'x') }];
  await send({ topic, messages });
  await readBack(topic, 0, messages);
}

async function tooLarge() {
  const topic = await newTopic('too-large');
  const sending = send({ topic, messages: [{ value: Buffer.alloc(LARGEST_VALUE + 1, 'x') }] });
  await assert.rejects(sending, error => error instanceof KafkaJSProtocolError && error.type === 'MESSAGE_TOO_LARGE');
}

async function idempotent() {
  const topic = await newTopic('idempotent');
  const messages = lines(1000);
  await producing(WITHOUT_DUPLICATES, async producer => {
    for (let i = 0; i < messages.length; i += 100) {
      await producer.send({ topic, messages: messages.slice(i, i + 100) });
    }
  });
  await readBack(topic, 0, messages);
}

// 500 records are acknowledged and 500 more are sent when the broker is killed: in the end each is there once, in order.
async function restart() {
  const topic = await newTopic('restart');
  const messages = lines(1000);
  await producing(WITHOUT_DUPLICATES, async producer => {
    await producer.send({ topic, messages: messages.slice(0, 500) });
    const onTheirWay = producer.send({ topic, messages: messages.slice(500) });
    onTheirWay.catch(() => {});                 // Node ends a program whose promise fails while nobody awaits it; we do, below
    console.log('kill');
    const answer = await nextLine();
    await onTheirWay;
    if (answer !== 'back') {
      skip(answer);
    }
  });
  await readBack(topic, 0, messages);
}

// ---- reading ----

// Ten records, a second apart by their own time; the first read from the offset that `where` finds is number `first`.
async function readsFrom(name, where, first) {
  const topic = await newTopic(name);
  await send({ topic, messages: timed() });
  await readBack(topic, await where(topic), timed().slice(first));
}

const offsetNamed = bound => async topic => Number((await admin.fetchTopicOffsets(topic))[0][bound]);

const offsetAt = timeMs => async topic => Number((await admin.fetchTopicOffsetsByTimestamp(topic, timeMs))[0].offset);

async function fromLatest() {
  const topic = await newTopic('from-latest');
  await send({ topic, messages: timed() });
  const end = await offsetNamed('high')(topic);
  assert.equal(end, 10);
  await wakes(topic, end);
}

// A fetch that finds nothing waits up to 10 s, and is answered as soon as something is appended.
async function longPoll() {
  await wakes(await newTopic('long-poll'), 0);
}

async function wakes(topic, offset) {
  const messages = [];
  let receivedMs;
  const consumer = await reading(topic, offset, 10_000, message => {
    messages.push(message.value.toString());
    receivedMs = Date.now();
  });
  await pause(1000);
  assert.deepEqual(messages, [], 'received before any was sent');
  await send({ topic, messages: [{ value: 'wake up' }] });
  const sentMs = Date.now();
  while (messages.length === 0) {
    await pause(10);
  }
  assert.deepEqual(messages, ['wake up']);
  assert.ok(receivedMs - sentMs < 3000, `received ${receivedMs - sentMs} ms after the record was acknowledged`);
  consumer.disconnect();                                       // not awaited, because it waits until the last fetch is answered
}

// ---- what a record carries ----

async function headers() {
  await sameBack('headers', [{ value: 'v', headers: { a: ['1', '2'], bytes: allBytes() } }]);
}

async function nulls() {
  await sameBack('nulls', [{ value: 'no key' }, { key: 'no value', value: null }, { value: null }, { key: '', value: '' }]);
}

async function sameBack(name, messages) {
  const topic = await newTopic(name);
  await send({ topic, messages });
  await readBack(topic, 0, messages);
}

// ---- transactions; kafkajs reads with read_committed by default ----

async function commit() {
  const both = [await newTopic('commit'), await newTopic('commit-too')];
  await transactional(both[0], async producer => (await begin(producer, lines(10), ...both)).commit());
  for (const topic of both) {
    await readCommitted(topic, lines(10));
  }
}

async function abort() {
  const topic = await newTopic('abort');
  await transactional(topic, async producer => {
    await (await begin(producer, lines(3), topic)).abort();
    await (await begin(producer, lines(10), topic)).commit();
  });
  await readCommitted(topic, lines(10));
}

async function fencing() {
  const topic = await newTopic('fencing');
  await transactional(topic, async old => {
    const open = await begin(old, lines(3), topic);
    await transactional(topic, async successor => (await begin(successor, lines(10), topic)).commit());
    await assert.rejects(open.commit(), { type: 'INVALID_PRODUCER_EPOCH' });
  });
  await readCommitted(topic, lines(10));
}

async function readProcessWrite() {
  const [source, target] = [await newTopic('source'), await newTopic('target')];
  await send({ topic: source, messages: lines(10) });
  for (const commits of [true, false, true]) {
    await transactional(target, producer => processFive(producer, source, target, commits));
  }
  await readCommitted(target, lines(10).map(upperCase));
}

// Joins the group, and writes its next five records in upper case, in one transaction with their offsets.
async function processFive(producer, source, target, commits) {
  // kafkajs cannot ask for stable offsets. So it begins first, which waits for the end of the previous transaction.
  const transaction = await producer.transaction();
  const consumer = kafka.consumer({ groupId: source, maxWaitTimeInMs: 200 });
  await consumer.connect();
  await consumer.subscribe({ topics: [source], fromBeginning: true });
  const five = await new Promise((resolve, reject) => consumer.run({ autoCommit: false,
    eachBatch: async ({ batch }) => resolve(batch.messages.slice(0, 5)) }).catch(reject));
  await transaction.send({ topic: target, messages: five.map(upperCase) });
  const partitions = [{ partition: 0, offset: String(Number(five[4].offset) + 1) }];
  await transaction.sendOffsets({ consumerGroupId: source, topics: [{ topic: source, partitions }] });
  await (commits ? transaction.commit() : transaction.abort());
  await consumer.disconnect();
}

const upperCase = ({ value }) => ({ value: String(value).toUpperCase() });
const transactional = (transactionalId, use) => producing({ transactionalId, ...WITHOUT_DUPLICATES }, use);

// Begins a transaction, and waits until the messages are in each of these topics.
async function begin(producer, messages, ...targets) {
  const transaction = await producer.transaction();
  await transaction.sendBatch({ topicMessages: targets.map(topic => ({ topic, messages })) });
  return transaction;
}

// Compares no offsets, because markers and aborted messages leave gaps.
async function readCommitted(topic, expected) {
  const got = await read(topic, 0, expected.length);
  assert.deepEqual(got.map(message => text(message)), expected.map(message => text(message)));
}

// ---- what all scenarios use ----

async function newTopic(name, numPartitions = 1) {
  const topic = `${prefix}-${name}`;
  assert.ok(await admin.createTopics({ topics: [{ topic, numPartitions }], waitForLeaders: false }), 'not created');
  await listed(topic, true);                                    // kafkajs fails if the broker does not know the topic yet
  return topic;
}

async function producing(options, use) {
  const producer = kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner, ...options });
  await producer.connect();
  try {
    return await use(producer);
  } finally {
    await producer.disconnect();
  }
}

const send = batch => producing({}, producer => producer.send(batch));

// Starts a consumer at an offset of partition 0, and at the beginning of all others. kafkajs reads only as a member of a group.
async function reading(topic, offset, maxWaitTimeInMs, receive) {
  const consumer = kafka.consumer({ groupId: topic, maxWaitTimeInMs });
  await consumer.connect();
  await consumer.subscribe({ topics: [topic], fromBeginning: true });
  const eachMessage = async ({ partition, message }) => receive({ partition, ...message });
  const joined = consumer.run({ autoCommit: false, eachMessage });
  consumer.seek({ topic, partition: 0, offset: String(offset) });
  await joined;
  return consumer;
}

async function read(topic, offset, count) {
  const messages = new Map();                                   // by partition and offset, because kafkajs may deliver one twice
  const consumer = await reading(topic, offset, 200, message => messages.set(`${message.partition} ${message.offset}`, message));
  while (messages.size < count) {
    await pause(10);
  }
  await consumer.disconnect();
  return [...messages.values()];
}

// As many messages as expected, and each as it was sent.
async function readBack(topic, offset, expected) {
  const got = await read(topic, offset, expected.length);
  assert.deepEqual(got.map(message => Number(message.offset)), expected.map((_, i) => offset + i));
  assert.deepEqual(got.map((message, i) => text(message, expected[i].timestamp)), expected.map(m => text(m, m.timestamp)));
}

const pause = ms => new Promise(resolve => setTimeout(resolve, ms));
const hex = bytes => (bytes == null ? 'null' : Buffer.from(bytes).toString('hex'));

// All that must come back as it was sent; the time, if it was given one.
function text({ key, value, headers = {}, timestamp }, givenTime) {
  const pairs = Object.entries(headers).flatMap(([name, values]) => [values].flat().map(one => `${name}=${hex(one)}`));
  return `${hex(key)} ${hex(value)} ${pairs} ${givenTime ? timestamp : ''}`;
}

const lines = count => Array.from({ length: count }, (_, i) => ({ value: `line ${i} of a text that repeats itself` }));
const timed = () => lines(10).map((message, i) => ({ ...message, timestamp: String(timeOf(i)) }));
const timeOf = number => 1_700_000_000_000 + number * 1000;        // a second for each number, in the year 2023; milliseconds
const allBytes = () => Buffer.from(Array.from({ length: 256 }, (_, i) => i));

const input = readline.createInterface({ input: process.stdin })[Symbol.asyncIterator]();
const nextLine = async () => (await input.next()).value ?? 'nobody answered';

function skip(why) {
  throw new Skipped(why);
}

async function scenario(name, run) {
  let timer;
  const late = new Promise((_, reject) => {
    timer = setTimeout(() => reject(new Error(`not done within ${PATIENCE_MS / 1000} s`)), PATIENCE_MS);
  });
  try {
    await Promise.race([run(), late]);
    console.log(`ok ${name}`);
  } catch (error) {
    const why = String(error.message).replaceAll('\n', ' ').slice(0, 300);
    console.log(error instanceof Skipped ? `skipped ${name}: ${why}` : `FAILED ${name}: ${why}`);
  } finally {
    clearTimeout(timer);
  }
}

(isMember ? member(process.argv[4], process.argv[5], Number(process.argv[6])) : main()).then(() => process.exit(0), error => {
  console.error(error);
  process.exit(1);
});

// Writes a record over TLS with kafkajs, and reads the first one of the topic.
// Call: node scenarios.js login BOOTSTRAP TOPIC VALUE
//
// The variable CA_FILE names the authority of the broker. The client shows the key and the certificate in KEY_FILE, or else logs in
// with SASL_MECHANISM, SASL_USER and SASL_PASSWORD. It prints "read VALUE", or "error" and what the library says.
const fs = require('node:fs');
const { Kafka, logLevel } = require('kafkajs');

const { CA_FILE, KEY_FILE, SASL_MECHANISM, SASL_USER, SASL_PASSWORD } = process.env;

function security() {
  const ca = fs.readFileSync(CA_FILE);
  return KEY_FILE ? { ssl: { ca, key: fs.readFileSync(KEY_FILE), cert: fs.readFileSync(KEY_FILE) } }
    : { ssl: { ca }, sasl: { mechanism: SASL_MECHANISM.toLowerCase(), username: SASL_USER, password: SASL_PASSWORD } };
}

async function writeAndRead(bootstrap, topic, value) {
  const kafka = new Kafka({ brokers: [bootstrap], logLevel: logLevel.NOTHING, ...security() });
  const producer = kafka.producer();
  await producer.connect();
  await producer.send({ topic, messages: [{ value }] });
  const consumer = kafka.consumer({ groupId: topic });          // kafkajs reads only as a member of a group
  await consumer.connect();
  await consumer.subscribe({ topic, fromBeginning: true });
  return new Promise((resolve, reject) => consumer.run({ eachMessage: async ({ message }) => resolve(message.value) }).catch(reject));
}

module.exports = (bootstrap, topic, value) => writeAndRead(bootstrap, topic, value)
  .then(read => console.log(`read ${read}`), error => console.log(`error ${String(error).replaceAll('\n', ' ')}`));

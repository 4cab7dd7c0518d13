"""Writes a record over TLS with confluent-kafka, and reads the first one of the topic.
Call: python scenarios.py login BOOTSTRAP TOPIC VALUE

The variable CA_FILE names the authority of the broker. The client shows the key and the certificate in KEY_FILE, or else logs in
with SASL_MECHANISM, SASL_USER and SASL_PASSWORD. It prints "read VALUE", or "error" and what the library says.
"""
from os import environ

from confluent_kafka import Consumer, KafkaException, Producer, TopicPartition


def security():
    trust = {"ssl.ca.location": environ["CA_FILE"]}
    if "KEY_FILE" in environ:
        return {**trust, "security.protocol": "SSL", "ssl.key.location": environ["KEY_FILE"],
                "ssl.certificate.location": environ["KEY_FILE"]}
    return {**trust, "security.protocol": "SASL_SSL", "sasl.mechanism": environ["SASL_MECHANISM"],
            "sasl.username": environ["SASL_USER"], "sasl.password": environ["SASL_PASSWORD"]}


def check(error):
    if error:
        raise KafkaException(error)


def write_and_read(bootstrap, topic, value):
    settings = {"bootstrap.servers": bootstrap, **security()}
    results = []
    producer = Producer({**settings, "error_cb": results.append})  # a failed login is told only to error_cb, and tried again
    producer.produce(topic, value, on_delivery=lambda error, _: results.append(error))
    while not results:
        producer.poll(0.1)
    check(results[0])
    consumer = Consumer({**settings, "group.id": topic, "enable.auto.commit": False})
    consumer.assign([TopicPartition(topic, 0, 0)])
    message = consumer.poll()
    check(message.error())
    return message.value()


def main(bootstrap, topic, value):
    try:
        print("read " + write_and_read(bootstrap, topic, value.encode()).decode())
    except Exception as error:  # whatever it is, the caller judges it
        print("error " + repr(error).replace("\n", " "))

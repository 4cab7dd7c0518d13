"""Writes a record over TLS with kafka-python, and reads the first one of the topic.
Call: python scenarios.py login BOOTSTRAP TOPIC VALUE

The variable CA_FILE names the authority of the broker. The client shows the key and the certificate in KEY_FILE, or else logs in
with SASL_MECHANISM, SASL_USER and SASL_PASSWORD. It prints "read VALUE", or "error" and what the library says.
"""
import io
import logging
from os import environ

from kafka import KafkaConsumer, KafkaProducer, TopicPartition


def security():
    trust = {"ssl_cafile": environ["CA_FILE"]}
    if "KEY_FILE" in environ:
        return {**trust, "security_protocol": "SSL", "ssl_keyfile": environ["KEY_FILE"], "ssl_certfile": environ["KEY_FILE"]}
    return {**trust, "security_protocol": "SASL_SSL", "sasl_mechanism": environ["SASL_MECHANISM"],
            "sasl_plain_username": environ["SASL_USER"], "sasl_plain_password": environ["SASL_PASSWORD"]}


def write_and_read(bootstrap, topic, value):
    KafkaProducer(bootstrap_servers=bootstrap, bootstrap_timeout_ms=10_000, **security()).send(topic, value).get()
    consumer = KafkaConsumer(bootstrap_servers=bootstrap, auto_offset_reset="earliest", **security())
    consumer.assign([TopicPartition(topic, 0)])
    return next(consumer).value


def main(bootstrap, topic, value):
    log = io.StringIO()  # after a failed login, the exception says "Unable to bootstrap", and only the log has the cause
    logging.disable(logging.NOTSET)
    logging.basicConfig(stream=log, level=logging.WARNING)
    try:
        print("read " + write_and_read(bootstrap, topic, value.encode()).decode())
    except Exception as error:  # whatever it is, the caller judges it
        print("error %r, after %r" % (error, log.getvalue()[:1000]))

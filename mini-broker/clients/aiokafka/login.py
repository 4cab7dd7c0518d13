"""Writes a record over TLS with aiokafka, and reads the first one of the topic.
Call: python scenarios.py login BOOTSTRAP TOPIC VALUE

The variable CA_FILE names the authority of the broker. The client shows the key and the certificate in KEY_FILE, or else logs in
with SASL_MECHANISM, SASL_USER and SASL_PASSWORD. It prints "read VALUE", or "error" and what the library says.
"""
import asyncio
import io
import logging
from os import environ

from aiokafka import AIOKafkaConsumer, AIOKafkaProducer
from aiokafka.helpers import create_ssl_context


def security():
    tls = {"ssl_context": create_ssl_context(cafile=environ["CA_FILE"], certfile=environ.get("KEY_FILE"))}
    if "KEY_FILE" in environ:
        return {**tls, "security_protocol": "SSL"}
    return {**tls, "security_protocol": "SASL_SSL", "sasl_mechanism": environ["SASL_MECHANISM"],
            "sasl_plain_username": environ["SASL_USER"], "sasl_plain_password": environ["SASL_PASSWORD"]}


async def write_and_read(bootstrap, topic, value):
    async with AIOKafkaProducer(bootstrap_servers=bootstrap, **security()) as producer:
        await producer.send_and_wait(topic, value)
    async with AIOKafkaConsumer(topic, bootstrap_servers=bootstrap, auto_offset_reset="earliest", **security()) as consumer:
        return (await consumer.getone()).value


def main(bootstrap, topic, value):
    log = io.StringIO()  # after a failed login, the exception says "Unable to bootstrap", and only the log has the cause
    logging.disable(logging.NOTSET)
    logging.basicConfig(stream=log, level=logging.WARNING)
    try:
        print("read " + asyncio.run(write_and_read(bootstrap, topic, value.encode())).decode())
    except Exception as error:  # whatever it is, the caller judges it
        print("error %r, after %r" % (error, log.getvalue()[:1000]))

"""Lets confluent-kafka's Avro serializer use a registry and a broker. Usage: serializer.py REGISTRY_URL BROKER_HOST:PORT

For `lab run --registry`, the arguments are http://127.0.0.1:8081 127.0.0.1:9092.
"""
import json
import sys
import uuid
from typing import Any

from confluent_kafka import Consumer, Producer, TopicPartition
from confluent_kafka.admin import AdminClient, NewTopic
from confluent_kafka.schema_registry import Schema, SchemaRegistryClient, SchemaRegistryError
from confluent_kafka.schema_registry.avro import AvroDeserializer, AvroSerializer
from confluent_kafka.serialization import MessageField, SerializationContext

def reading(*more: dict[str, Any]) -> str:
    fields = [{"name": "container", "type": "string"}, *more, {"name": "celsius", "type": "int"}]
    return json.dumps({"type": "record", "name": "Reading", "doc": "Kühlcontainer", "fields": fields})

def expect(what: str, found: object, expected: object) -> None:
    if found != expected:
        sys.exit(f"FAILED  {what}: expected {expected}, found {found}")
    print(f"ok      {what}")

def main(url: str, brokers: str) -> None:
    topic = f"judge-{uuid.uuid4().hex[:8]}"
    subject, context = f"{topic}-value", SerializationContext(topic, MessageField.VALUE)
    old, new = reading(), reading({"name": "humidity", "type": "int", "default": -1})
    admin = AdminClient({"bootstrap.servers": brokers})
    admin.create_topics([NewTopic(topic, 1)])[topic].result()

    def client() -> SchemaRegistryClient:       # a new one each time, so that its cache answers nothing
        return SchemaRegistryClient({"url": url})

    producer = Producer({"bootstrap.servers": brokers})
    producer.produce(topic, AvroSerializer(client(), old)({"container": "c7", "celsius": -18}, context))
    producer.produce(topic, AvroSerializer(client(), new)({"container": "c8", "humidity": 65, "celsius": 4}, context))
    expect("both records are written", producer.flush(30), 0)
    expect("the serializer has registered two versions", client().get_versions(subject), [1, 2])

    consumer = Consumer({"bootstrap.servers": brokers, "group.id": topic})
    consumer.assign([TopicPartition(topic, 0, 0)])
    values = [message.value() for message in consumer.consume(2, 30)]
    consumer.close()
    expect("the old schema reads both", [AvroDeserializer(client(), old)(value, context) for value in values],
           [{"container": "c7", "celsius": -18}, {"container": "c8", "celsius": 4}])
    expect("the new schema reads both", [AvroDeserializer(client(), new)(value, context)["humidity"] for value in values], [-1, 65])
    for settings in ({}, {"use.latest.version": True}):
        serializer = AvroSerializer(client(), new, conf={"auto.register.schemas": False, **settings})
        expect(f"without registering, the id is found {settings}",
               serializer({"container": "c8", "humidity": 65, "celsius": 4}, context), values[1])

    breaking = reading({"name": "door", "type": "boolean"})
    expect("a new field without a default is not compatible", client().test_compatibility(subject, Schema(breaking)), False)
    try:
        AvroSerializer(client(), breaking)({"container": "c9", "door": True, "celsius": 4}, context)
        sys.exit("FAILED  the serializer has accepted it")
    except SchemaRegistryError as refusal:
        expect("the serializer refuses it", refusal.http_status_code, 409)
    client().set_compatibility(subject, "NONE")
    client().register_schema(subject, Schema(breaking))
    expect("with the level NONE, it joins", client().get_latest_version(subject).version, 3)
    expect("the subject is deleted", client().delete_subject(subject), [1, 2, 3])
    expect("its records can still be read", AvroDeserializer(client())(values[0], context)["celsius"], -18)
    admin.delete_topics([topic])[topic].result()

if __name__ == "__main__":
    main(*sys.argv[1:]) if len(sys.argv) == 3 else sys.exit(__doc__)

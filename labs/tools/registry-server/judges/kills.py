"""Registers schemas at two instances, while one of them and the leader of _schemas are killed. Usage: kills.py

It starts `lab run --brokers 3 --registry` on free ports, in a temporary folder. Not for Windows.
Each acknowledged id must survive.
"""
import json
import os
import re
import signal
import subprocess
import tempfile
import threading
import time
from pathlib import Path

from confluent_kafka.admin import AdminClient
from confluent_kafka.schema_registry import Schema, SchemaRegistryClient

from serializer import expect, reading

ROOT = Path(__file__).resolve().parents[4]
JAR = ROOT / "labs/tools/registry-server/target/registry.jar"
REGISTRY = r"registry: (\S+) \(process (\d+)\)"
started: list[subprocess.Popen[str]] = []
acknowledged: list[tuple[int, str, str]] = []        # id, subject, schema
done = threading.Event()

def start(command: list[str], *awaited: str) -> str:
    """Returns what the process has printed until all patterns were there."""
    process = subprocess.Popen(command, stdout=subprocess.PIPE, text=True)
    started.append(process)
    output = ""
    for line in process.stdout or []:
        output += line
        if all(re.search(pattern, output) for pattern in awaited):
            return output
    raise SystemExit(f"{command} has ended:\n{output}")

def start_registry(brokers: str, port: str) -> str:
    return re.findall(REGISTRY, start(["java", "-XX:TieredStopAtLevel=1", "-jar", str(JAR), brokers, port], REGISTRY))[0][0]

def register(url: str, name: str) -> None:
    """Registers new schemas until the end. Both instances compete for the ids, and for the versions of 3 subjects."""
    client, number = SchemaRegistryClient({"url": url, "max.retries": 0, "timeout": 60}), 0
    while not done.wait(0.02):
        subject, schema = f"s{number % 3}", reading({"name": f"{name}{number}", "type": "int", "default": 0})
        try:
            acknowledged.append((client.register_schema(subject, Schema(schema)), subject, schema))
            number += 1
        except Exception:                        # the client passes on the errors of whichever HTTP library it finds
            done.wait(0.5)

def await_more(count: int) -> None:
    before, deadline = len(acknowledged), time.monotonic() + 120

    def have_both() -> bool:
        return all(sum(f'"name": "{name}' in schema for _, _, schema in acknowledged[before:]) >= count for name in "ab")

    while not have_both() and time.monotonic() < deadline:
        time.sleep(0.1)
    expect(f"each instance has registered {count} more schemas", have_both(), True)

def verify(url: str) -> None:
    client = SchemaRegistryClient({"url": url})
    listed = {(subject, client.get_version(subject, version).schema_id)
              for subject in client.get_subjects() for version in client.get_versions(subject)}
    client = SchemaRegistryClient({"url": url})
    wrong = [schema_id for schema_id, subject, schema in acknowledged
             if (subject, schema_id) not in listed or json.loads(client.get_schema(schema_id).schema_str) != json.loads(schema)]
    expect(f"{url} has all {len(acknowledged)} acknowledged schemas, each under its id", wrong, [])

def main(folder: str) -> None:
    output = start([str(ROOT / "lab"), "run", "--brokers", "3", "--port", "0", "--registry-port", "0", "--data", folder],
                   "ready: ", REGISTRY)
    brokers, (first, pid) = re.findall(r"ready: (\S+)", output)[0], re.findall(REGISTRY, output)[0]
    second = start_registry(brokers, "0")
    writers = [threading.Thread(target=register, args=each, daemon=True) for each in ((first, "a"), (second, "b"))]
    for writer in writers:
        writer.start()
    await_more(10)
    print("killing the first instance, and starting it again")
    os.kill(int(pid), signal.SIGKILL)
    start_registry(brokers, first.rsplit(":", 1)[1])
    await_more(10)
    leader = AdminClient({"bootstrap.servers": brokers}).list_topics("_schemas", 30).topics["_schemas"].partitions[0].leader
    print(f"killing broker {leader}, the leader of _schemas")
    os.kill(int(re.findall(rf"broker {leader}\W+process (\d+)", output)[0]), signal.SIGKILL)
    await_more(10)
    done.set()
    for writer in writers:
        writer.join()
    for url in (first, second, start_registry(brokers, "0")):
        verify(url)

if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as data:
        try:
            main(data)
        finally:
            for each in reversed(started):
                each.terminate()
                each.wait()

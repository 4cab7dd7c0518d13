"""Runs the lines of chapter 40 that use a REST proxy, and compares what they print. Usage: proxy.py PROXY_URL BROKER_HOST:PORT

It needs curl. Each run has a topic and a group of its own.
For mini-broker/deploy/compose.yaml with `--profile registry`, the arguments are http://127.0.0.1:8082 127.0.0.1:19092.
"""
import json
import shlex
import subprocess
import sys
import uuid
from pathlib import Path
from typing import Any

from confluent_kafka.admin import AdminClient, NewTopic

CHAPTER = Path(__file__).resolve().parents[4] / "book/chapters/40-schemas.adoc"
VARYING = {"partition", "timestamp", "base_uri"}

def comparable(text: str) -> Any:
    def without_varying(fields: dict[str, Any]) -> dict[str, Any]:
        return {key: value for key, value in fields.items() if key not in VARYING}
    return json.loads(text, object_hook=without_varying) if text.strip() else None

def main(url: str, brokers: str) -> None:
    name, admin = "doors-" + uuid.uuid4().hex[:8], AdminClient({"bootstrap.servers": brokers})
    admin.create_topics([NewTopic(name, 1)])[name].result()
    block = CHAPTER.read_text(encoding="utf-8").split("// tag::proxy[]")[1].split("----")[1]
    block = block.replace("http://127.0.0.1:8082", url).replace("doors", name)
    for step in block.split("\n$ ")[1:]:
        command, _, printed = step.partition("\n")
        for _ in range(10):                      # as the chapter says, a read is empty until the consumer has joined its group
            output = subprocess.run(shlex.split(command), capture_output=True, text=True, check=True, timeout=60).stdout
            if output.strip() != "[]":
                break
        print(f"$ {command}\n{output}")
        if comparable(output) != comparable(printed):
            sys.exit(f"FAILED  the chapter prints {printed}")
    admin.delete_topics([name])[name].result()
    print("All answers are as in the chapter.")

if __name__ == "__main__":
    main(sys.argv[1].rstrip("/"), sys.argv[2]) if len(sys.argv) == 3 else sys.exit(__doc__)

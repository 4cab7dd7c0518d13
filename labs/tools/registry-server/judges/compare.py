"""Sends the same requests to two registries, and compares the answers. Usage: compare.py OUR_URL KARAPACE_URL

Statuses, error codes and bodies must be equal. The words of messages may differ, and ids are compared in their order of appearance.
`lab run --registry` starts ours at http://127.0.0.1:8081. Karapace needs other brokers or another KARAPACE_TOPIC_NAME.
"""
import json
import sys
import urllib.error
import urllib.request
import uuid
from collections.abc import Iterator
from typing import Any

Request = tuple[str, str, Any]
RUN = "judge" + uuid.uuid4().hex[:8]
LEVELS = ["NONE", "BACKWARD", "FORWARD", "FULL", "BACKWARD_TRANSITIVE", "FORWARD_TRANSITIVE", "FULL_TRANSITIVE"]

def record(*fields: tuple[Any, ...]) -> dict[str, str]:
    """Each field is a name, a type, and perhaps a default."""
    described = [dict(zip(("name", "type", "default"), field)) for field in fields]
    return {"schema": json.dumps({"type": "record", "name": RUN, "fields": described})}

A, B, BREAKING = record(("a", "int")), record(("a", "int"), ("b", "int", 0)), record(("a", "string"))
CHANGES = [record(("a", "int"), ("b", "int")), record(("b", "int", 0)), record(("a", "long"), ("b", "int", 0)), BREAKING,
           record(("a", "int"), ("b", "int", 0), ("c", ["null", "string"], None)), record(("a", "int"), ("c", "int")),
           record(("a", ["int", "null"]), ("b", "int", 0)), record(("a", "int"), ("b", "string", ""))]

def requests() -> Iterator[Request]:
    s, other = f"/subjects/{RUN}", f"/subjects/{RUN}-%C3%BC"
    lookups: list[Request] = [("GET", s + rest, None) for rest in (
        "/versions", "/versions?deleted=true", "/versions/1", "/versions/1?deleted=true", "/versions/latest", "/versions/-1",
        "/versions/2/schema", "/versions/9")]
    lookups += [("POST", s, A), ("POST", s, BREAKING), ("GET", "/subjects", None), ("GET", "/subjects?deleted=true", None),
                ("POST", f"/compatibility{s}/versions/1", BREAKING)]
    yield from lookups
    yield from [("GET", "/config", None), ("DELETE", s, None)]
    for body in (A, A, {"schema": A["schema"].replace(" ", "  ")}, B, A, BREAKING):
        yield "POST", s + "/versions", body
    yield from [("POST", other + "/versions", B), ("GET", other + "/versions/1", None), *lookups,
                ("POST", f"/compatibility{s}/versions/latest", B)]
    for path in ("/schemas/ids/ID1", "/schemas/ids/ID2/versions", "/schemas/ids/999999", "/schemas/ids/x", s + "/versions/0",
                 s + "/versions/x", f"/config/{RUN}", f"/config/{RUN}?defaultToGlobal=true"):
        yield "GET", path, None
    for bad in ({"schema": "{"}, {"schema": ""}, {"schema": '"nothing"'}, {"schema": '{"type": "record"}'}, {}, {"schema": 7},
                {**A, "schemaType": "XML"}, b"{", b"[]"):
        yield "POST", s + "/versions", bad
    yield from [("PUT", f"/config/{RUN}", {"compatibility": "FULL"}), ("GET", f"/config/{RUN}", None),
                ("PUT", f"/config/{RUN}", {"compatibility": "SIDEWAYS"}), ("DELETE", f"/config/{RUN}", None)]
    for path in ("/versions/1?permanent=true", "/versions/1", "/versions/1", "/versions/9", "?permanent=true", "", ""):
        yield from [("DELETE", s + path, None), *lookups]
    yield from [("GET", "/schemas/ids/ID1", None), ("POST", s + "/versions", BREAKING), ("GET", s + "/versions", None),
                ("DELETE", s + "/versions/1?permanent=true", None), ("GET", s + "/versions?deleted=true", None),
                ("DELETE", other, None), ("DELETE", other + "?permanent=true", None), ("GET", other + "/versions", None)]
    for level in LEVELS:
        subject = f"{RUN}-{level}"
        yield from [("PUT", f"/config/{subject}", {"compatibility": level}), ("POST", f"/subjects/{subject}/versions", A),
                    ("POST", f"/subjects/{subject}/versions", B)]
        yield from (("POST", f"/compatibility/subjects/{subject}/versions/latest", change) for change in CHANGES)
        yield from (("POST", f"/subjects/{subject}/versions", change) for change in CHANGES)

class Registry:
    def __init__(self, url: str) -> None:
        self.url = url
        self.ids: list[int] = []

    def answer(self, method: str, path: str, body: Any) -> tuple[int, Any]:
        for number, schema_id in enumerate(self.ids[:2], 1):
            path = path.replace(f"/ID{number}", f"/{schema_id}")
        data = body if body is None or isinstance(body, bytes) else json.dumps(body).encode()
        request = urllib.request.Request(self.url + path, data, {"Content-Type": "application/vnd.schemaregistry.v1+json"},
                                         method=method)
        try:
            response = urllib.request.urlopen(request, timeout=60)
        except urllib.error.HTTPError as error:
            response = error
        return response.status, self.comparable(json.load(response))

    def comparable(self, body: Any) -> Any:
        if isinstance(body, list):               # without the subjects of others
            own = (each for each in body if not isinstance(each, str) or each.startswith(RUN))
            return sorted(own, key=lambda each: json.dumps(each, sort_keys=True))
        if isinstance(body, dict) and "id" in body:
            if body["id"] not in self.ids:
                self.ids.append(body["id"])
            body["id"] = self.ids.index(body["id"]) + 1
        if isinstance(body, dict):
            return {key: bool(value) if key.startswith("message") else value for key, value in body.items()}
        return body

def main(our_url: str, their_url: str) -> None:
    ours, theirs, different = Registry(our_url), Registry(their_url), 0
    all_requests = list(requests())
    for request in all_requests:
        answers = ours.answer(*request), theirs.answer(*request)
        if answers[0] != answers[1]:
            different += 1
            print(*request, f"\n  ours    {answers[0]}\n  theirs  {answers[1]}")
    print(f"{len(all_requests)} requests, {different} different answers")
    sys.exit(1 if different else 0)

if __name__ == "__main__":
    main(*sys.argv[1:]) if len(sys.argv) == 3 else sys.exit(__doc__)

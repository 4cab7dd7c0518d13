seen: "a message larger than the fetch size stopped its consumer for ever (pykafka, issue 102)"
step: 4
file: FetchReader.java
replace: "maxBytes - bytes, bytes == 0);"
with: "maxBytes - bytes, false);"
caughtBy: LimitsCheck.first
message: "the client asks for it again, for ever"
breaks: "Always progress. If there are records to read, a response has at least one complete batch, whatever the limits are."
evidence: |
  A consumer that fetches 100 bytes at a time gets nothing from history, whose batches are larger. With the default settings, a consumer reads all of it.

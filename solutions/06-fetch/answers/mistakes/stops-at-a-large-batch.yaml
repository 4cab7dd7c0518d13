seen: "a message larger than the fetch size stopped its consumer for ever (pykafka, issue 102)"
step: 4
file: FetchReader.java
replace: "maxBytes - bytes, bytes == 0);"
with: "maxBytes - bytes, false);"
caughtBy: LimitsCheck.first
message: "the client asks for it again, for ever"
breaks: "Guaranteed progress. If there are records to read, the response contains at least one complete batch, regardless of the limits."
evidence: |
  A consumer that fetches 100 bytes at a time gets nothing from history, whose batches are larger. With the default settings, a consumer reads all of it.

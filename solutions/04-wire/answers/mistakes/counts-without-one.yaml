seen: "librdkafka read -1 as the number of requests in version 3 of ApiVersions (Redpanda, issue 296)"
step: 4
file: ApiVersionsEncoder.java
replace: "answer.apiKeys().size() + 1, frame"
with: "answer.apiKeys().size(), frame"
caughtBy: EncoderCheck.compactLayout
message: "without adding one"
breaks: "The client's version. The broker reads a request and writes its response in the version that the client chose. It answers an unknown version of ApiVersions in version 0."
evidence: null

seen: "a client with a newer version of ApiVersions could not connect (Kafka on Pulsar, issue 688)"
step: 3
file: RequestTable.java
replace: "!isSupported && head.api() != ApiKeys.API_VERSIONS"
with: "!isSupported"
caughtBy: TableCheck.anyVersion
message: "a newer client can never connect"
breaks: "The client's version. The broker reads a request and writes its response in the version that the client chose. It answers an unknown version of ApiVersions in version 0."
evidence: null

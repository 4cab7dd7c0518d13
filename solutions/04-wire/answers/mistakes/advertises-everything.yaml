seen: "the broker advertises each request that its library knows"
step: 3
file: RequestTable.java
replace: "handlers.keySet().stream()"
with: "java.util.Arrays.stream(ApiKeys.values())"
caughtBy: TableCheck.advertised
message: "all requests that the library knows"
breaks: "As advertised. The broker advertises only requests that it handles."
evidence: |
  All seems well, but the broker's log says that it has closed many connections, because GetTelemetrySubscriptions "is not enabled". Clients send this request only if the broker advertises it.

seen: "only final counts are written, as in many examples of windows"
step: 4
file: HourlyTopology.java
replace: ".count()"
with: ".count(org.apache.kafka.streams.kstream.Materialized.with(Serdes.String(), Serdes.Long()))\n.suppress(org.apache.kafka.streams.kstream.Suppressed.untilWindowCloses(org.apache.kafka.streams.kstream.Suppressed.BufferConfig.unbounded()))"
caughtBy: HourCheck.hasKey
message: "held back by suppress"
breaks: "Together. All occurrences of a word are counted in the same row."
evidence: null

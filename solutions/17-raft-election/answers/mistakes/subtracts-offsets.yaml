seen: "the difference of two offsets is cast to int, so a long log can lose against an empty one"
step: 2
file: OffsetAndEpoch.java
replace: "Long.compare(offset, other.offset)"
with: "(int) (offset - other.offset)"
caughtBy: LogEndCheck.large
message: "is cast to int"
breaks: "Nothing is lost. A broker votes only for a candidate whose log is at least as complete as its own."

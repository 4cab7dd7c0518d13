seen: "retention deletes each record on time"
step: 1
file: Sizing.java
replace: "(retained + segmentBytes)"
with: "retained"
caughtBy: SizingCheck.countsSegments
message: "only complete segments"
breaks: "Enough. Each prediction covers what the cluster really needs."

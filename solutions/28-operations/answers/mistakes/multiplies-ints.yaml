seen: "records times bytes, as an int"
step: 1
file: Sizing.java
replace: "(long) load.recordsPerSecond()"
with: "load.recordsPerSecond()"
caughtBy: SizingCheck.countsReaders
message: "the product of two ints"
breaks: "Enough. Each prediction covers what the cluster really needs."

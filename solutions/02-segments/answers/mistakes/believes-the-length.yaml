seen: "github.com/linkedin/kafka/pull/409: a broken size field in a batch kept a broker from starting"
step: 1
file: HeaderScan.java
replace: "BatchValidator.frame(candidate, left)"
with: "BatchValidator.frame(candidate, Integer.MAX_VALUE)"
caughtBy: ScanCheck.tornBatch
message: "BatchValidator.frame compares the two"
breaks: "Complete. The log contains only complete batches."
evidence: |
  The broker does not start again after a crash. Its log says that a file ends before some position: it tried to compute the CRC of
  bytes that are not there. Compare the length in the last header with the size of the file.

seen: "next changes its field before it is clear that the batch is complete"
step: 1
file: HeaderScan.java
replace: |-
  var candidate = file.headerAt(nextPosition);
          if (!BatchValidator.frame(candidate, left).isWhole()) {
              return false;
          }
          header = candidate;
with: |-
  header = file.headerAt(nextPosition);
          if (!BatchValidator.frame(header, left).isWhole()) {
              return false;
          }
caughtBy: ScanCheck.staysWhereItWas
message: "Use a local variable until you know"
breaks: "Complete. The log contains only complete batches."
evidence: null

seen: "next catches the exception of the disk and returns false, so recovery deletes complete batches"
step: 1
file: HeaderScan.java
replace: "var candidate = file.headerAt(nextPosition);"
with: |-
  BatchHeader candidate;
          try {
              candidate = file.headerAt(nextPosition);
          } catch (IOException e) {
              return false;
          }
caughtBy: ScanCheck.diskError
message: "catches the exception of headerAt"
breaks: "Complete. The log contains only complete batches."

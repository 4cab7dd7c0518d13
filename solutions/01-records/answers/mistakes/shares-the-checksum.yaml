seen: "one CRC32C in a static field is reset for each batch"
step: 3
file: BatchValidator.java
replace: |-
  var crc = new CRC32C();
          crc.update(covered);
          return (int) crc.getValue();
with: |-
  class Shared {
              static final CRC32C CRC = new CRC32C();
          }
          Shared.CRC.reset();
          Shared.CRC.update(covered);
          return (int) Shared.CRC.getValue();
caughtBy: BatchCheck.twoThreads
message: "the calls share a static field"
breaks: "Checked first. Bytes from outside are checked before anything else uses them."
evidence: null

seen: "a batch that a fetch limit had cut off was read with the length in its header (Dekaf, pull request 645)"
step: 3
file: BatchValidator.java
replace: "return frame.isWhole() ? content(header, crcOf(buffer, position, header.sizeInBytes())) : frame;"
with: "return content(header, crcOf(buffer, position, header.sizeInBytes()));"
caughtBy: BatchCheck.torn
message: "the CRC is computed before `frame`"
breaks: "No length is trusted. A length is used only if that many bytes are available."
evidence: |
  A batch whose end is missing is torn. But the code throws an exception, because it has used the length in the header to read bytes that are not there.

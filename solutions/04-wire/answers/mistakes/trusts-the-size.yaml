seen: "the size of a tagged field was used before its bytes were there (Envoy, issue 45859)"
step: 2
file: RequestHead.java
replace: |-
  requireBytes(size, frame);
              frame.position(
with: |-
  frame.position(
caughtBy: HeadCheck.sizes
message: "you read the same bytes again"
breaks: "No length is trusted. A length is used only if that many bytes are available."
evidence: null

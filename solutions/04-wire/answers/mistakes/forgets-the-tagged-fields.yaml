seen: "the byte after a flexible header was taken for the first byte of the body (kafka-protocol-rs, issue 4)"
step: 2
file: RequestHead.java
replace: |-
  if (hasTaggedFields(api, apiVersion)) {
              skipTaggedFields(frame);
          }
with: ""
caughtBy: HeadCheck.fields
message: "tagged fields of a flexible version are not skipped"
breaks: "The client's version. The broker reads a request and writes its response in the version that the client chose. It answers an unknown version of ApiVersions in version 0."
evidence: |
  No client can connect. The broker's log says for each of them that it could not read a request of the type API_VERSIONS in version 5. This version is flexible, so one byte belongs to the tagged fields of the header. The broker took it for the
  first byte of the body.

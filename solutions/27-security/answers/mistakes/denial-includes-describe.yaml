seen: "a denial of READ denies DESCRIBE, too"
step: 2
file: Operations.java
replace: "acl.permission() == AclPermissionType.ALLOW && switch"
with: "switch"
caughtBy: OperationsCheck.denials
message: "a denial includes the description"
breaks: "A permission is enough. If one ACL allows an operation and none denies it, the operation is allowed, along with the DESCRIBE that it needs."
evidence: |
  The ships may WRITE readings, but not DESCRIBE it, so their producer cannot find its leader. Only READ is denied to them.

seen: "the first ACL that fits is the answer, as in a firewall"
step: 1
file: Authorizer.java
replace: "answers.contains(AclPermissionType.ALLOW) && !answers.contains(AclPermissionType.DENY)"
with: "!answers.isEmpty() && answers.get(0) == AclPermissionType.ALLOW"
caughtBy: AuthorizerCheck.denialWins
message: "decides alone, by its place in the list"
breaks: "A denial wins. If an ACL denies a user an operation, it is refused, no matter what other ACLs allow."
evidence: |
  The ships may READ readings, although an ACL denies them that. The ACL for everybody comes before it.

seen: "a denial also applies to super users"
step: 1
file: Authorizer.java
replace: "if (superUsers.contains(action.user())) {"
with: "if (superUsers.contains(action.user())\n && aclsAbout(action.resourceType(), action.name()).stream().noneMatch(acl -> applies(acl, action) && acl.permission() == AclPermissionType.DENY)) {"
caughtBy: AuthorizerCheck.superUsers
message: "lock everybody out"
breaks: "No lock-out. A super user may do anything."
evidence: |
  admin may not DELETE invoices. The denial for everybody must not count for a super user.

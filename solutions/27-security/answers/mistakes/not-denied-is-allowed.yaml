seen: "an action is allowed if no ACL denies it"
step: 1
file: Authorizer.java
replace: "answers.contains(AclPermissionType.ALLOW) && !answers.contains(AclPermissionType.DENY)"
with: "!answers.contains(AclPermissionType.DENY)"
caughtBy: AuthorizerCheck.nothingElse
message: "everything that no ACL denies is allowed"
breaks: "Only what is allowed. If any ACL matches a resource, a user can do only what an ACL allows on it."

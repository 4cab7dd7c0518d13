seen: "each permission includes DESCRIBE"
step: 2
file: Operations.java
replace: "default -> false;"
with: "default -> wanted == AclOperation.DESCRIBE;"
caughtBy: OperationsCheck.nothingElse
message: "which nobody has allowed"
breaks: "Only what is allowed. If any ACL matches a resource, a user can do only what an ACL allows on it."

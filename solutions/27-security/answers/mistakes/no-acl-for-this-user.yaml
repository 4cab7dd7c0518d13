seen: "allowIfNoAcl is the answer whenever no ACL fits the user"
step: 1
file: Authorizer.java
replace: "if (acls.isEmpty()) {"
with: "if (acls.stream().noneMatch(acl -> applies(acl, action))) {"
caughtBy: AuthorizerCheck.withoutAcl
message: "but none of them applies"
breaks: "Only what is allowed. If any ACL matches a resource, a user can do only what an ACL allows on it."
evidence: |
  The monitor may WRITE readings and READ invoices-2026. ACLs are about both topics, and none of them allows that.

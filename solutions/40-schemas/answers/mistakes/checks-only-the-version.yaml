seen: "a late proposal takes an id that another schema has"
step: 3
file: Subjects.java
replace: "if (!proposal.equals(propose(proposal.subject(), proposal.schema()))) {"
with: "if (proposal.version() != versions(proposal.subject()).size() + 1) {"
caughtBy: SubjectsCheck.idIsTaken
message: "whether another schema has the id"
breaks: "One id. An id refers to the same schema forever, and each schema has one id."
evidence: |
  Id 1 counts for A, and then for B.

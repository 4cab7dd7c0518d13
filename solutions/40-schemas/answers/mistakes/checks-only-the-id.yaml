seen: "two proposals become the same version"
step: 3
file: Subjects.java
replace: "if (!proposal.equals(propose(proposal.subject(), proposal.schema()))) {"
with: "if (proposal.id() != propose(proposal.subject(), proposal.schema()).id()) {"
caughtBy: SubjectsCheck.versionIsTaken
message: "whether the subject has that version already"
breaks: "One history. Each version of a subject is handed out once."
evidence: |
  readings gets version 2 twice.

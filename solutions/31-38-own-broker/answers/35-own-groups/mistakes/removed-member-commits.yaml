seen: "A commit is not compared with the members"
task: right-to-commit
body: |
  if (memberGeneration >= 0 || !members.isEmpty()) {
      requireGeneration(memberGeneration);
  }
message: "join as a new member"

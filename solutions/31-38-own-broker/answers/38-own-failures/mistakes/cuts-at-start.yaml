seen: "A follower removes everything from the start of the excerpt on"
task: make-room
body: |
  journal.truncate(excerpt.start());
message: "may be late"

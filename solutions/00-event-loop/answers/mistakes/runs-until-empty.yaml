seen: "no input was read until the task queue was empty (Netty, issue 1154)"
step: 1
file: Mailbox.java
replace: "for (int left = events.size(); left > 0; left--) {"
with: "while (!events.isEmpty()) {"
caughtBy: MailboxCheck.nextTurn
message: "continues until the queue is empty"
breaks: "Each turn ends. Work added during a turn runs in the next one."
evidence: |
  The request is ready at 610 ms, but waits until the job has ended at 700 ms, and the loop has taken only a few turns. All parts of the job ran in one turn, although each was submitted during that turn.

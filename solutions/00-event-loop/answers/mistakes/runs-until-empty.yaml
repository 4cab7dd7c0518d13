seen: "no input was read until the task queue was empty (Netty, issue 1154)"
step: 1
file: Mailbox.java
replace: "for (int left = events.size(); left > 0; left--) {"
with: "while (!events.isEmpty()) {"
caughtBy: MailboxCheck.nextTurn
message: "so it belongs to the next turn"
breaks: "Each turn ends. What is added in a turn runs in the next turn."
evidence: null

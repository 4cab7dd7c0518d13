seen: "the events are in a LinkedList, which is not made for several threads"
step: 1
file: Mailbox.java
replace: "new ConcurrentLinkedQueue<>()"
with: "new java.util.LinkedList<>()"
caughtBy: MailboxCheck.forcedOrder
message: "not made for several threads"
breaks: "In order. Events run in the order in which they were submitted, and timers in the order of their deadlines. None is lost."
evidence: null

lab: "27"
name: security
title: Security
packageName: minibroker.security
minutes: 120
learn: how a broker learns who a client is, and decides what it may do and how much
moment: Three teams log in with unmodified clients. Your code refuses the two lines that took the invoices, and makes a flood wait.

steps:
  - number: 1
    title: Decide who may do what
    kind: core
    minutes: 40
    file: Authorizer.java
    member: allows
    yours: true
    without: [2]
    hints:
      - level: question
        text: |
          You've found an ACL that allows the action. Can you return yet? And if no ACL matches this user, what else must you know
          before you fall back on allowIfNoAcl?
      - level: idea
        text: |
          Ask two questions about each ACL, and give each question its own method. Does the ACL match this resource (type, pattern
          and name)? Does it apply to this client (user, host and operation)? allowIfNoAcl depends on the first question alone. A
          list of all ACLs is enough.
      - level: code
        text: |
          isAbout(acl):  the same type, and if PREFIXED: the action's name starts with acl.name()
                                            if LITERAL:  acl.name() is the action's name, or Acl.ANY
          applies(acl):  acl.user() is the action's user or Acl.ANY_USER, and coversHost, and Operations.covers
          a super user:                            true
          no ACL isAbout:                          allowIfNoAcl
          of those that are about it and apply:    at least one is ALLOW, and none is DENY

  - number: 2
    title: Let a reader find its topic
    kind: core
    minutes: 10
    file: Operations.java
    member: covers
    hints:
      - level: question
        text: |
          The ships may write to the readings topic but are denied READ on it. What must the answer be when their producer asks to
          DESCRIBE the topic?
      - level: idea
        text: |
          The first requirement holds for both kinds of ACLs. The second holds only if acl.permission() is ALLOW, and only in one
          direction: READ includes DESCRIBE, but DESCRIBE does not include READ.
      - level: code
        text: |
          acl.operation() is wanted, or ALL:     true
          acl.permission() is DENY:              false
          wanted is DESCRIBE:                    acl.operation() is READ, WRITE, DELETE or ALTER
          wanted is DESCRIBE_CONFIGS:            acl.operation() is ALTER_CONFIGS

  - number: 3
    title: Slow down a greedy client
    kind: core
    minutes: 15
    file: TokenBucket.java
    member: take
    hints:
      - level: question
        text: |
          A bucket holds at most 10,000 bytes. After an hour of silence, a request takes 4,000. How many are left?
      - level: idea
        text: |
          6,000 bytes are left, so the order matters. First refill the bucket for the time that has passed, then cap it at its
          capacity, and only then subtract the request. Use doubles, because the elapsed time is often only a few milliseconds.
      - level: code
        text: |
          refilled = min(capacity, bytes + bytesPerSecond * ((nowMs - atMs) / 1000.0))
          take:      a new bucket with refilled - count, at nowMs
          waitMs:    0 if bytes >= 0, otherwise -bytes * 1000 / bytesPerSecond

breaks:
  main: minibroker.security.ItBreaks
  mistake: null

seen: "records that were read but not sent were never released (AutoMQ, issue 819)"
step: 3
file: PendingFetch.java
replace: |-
  readings.forEach(Reading::release);
          return false;
with: "return false;"
caughtBy: EnoughCheck.releases
message: "Release all readings with which you do not answer"
breaks: "Nothing is left. Each request is answered once, or its client is gone. Then it no longer has a key, a timer or an open file."
evidence: |
  Old files of history were deleted, but the broker still has some of them open, so their bytes are not free. lsof +L1 shows them, or on Linux ls -l /proc/PID/fd, as .log.deleted.
  A consumer had asked for a megabyte and had to wait. What was read for it while it waited was never released.

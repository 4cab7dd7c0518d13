seen: "records that were read but not sent were never released (AutoMQ, issue 819)"
step: 3
file: PendingFetch.java
replace: |-
  readings.forEach(Reading::release);
          return false;
with: "return false;"
caughtBy: EnoughCheck.releases
message: "Release all readings with which you do not answer"
breaks: "Nothing left behind. Each request is answered once, unless its client disconnects. Either way, it leaves no key, timer or open file behind."
evidence: |
  Old files of history were deleted, but the broker still has some of them open, so their bytes are not free. lsof +L1 shows them, or on Linux ls -l /proc/PID/fd, as .log.deleted.
  A consumer had asked for a megabyte and had to wait. What was read for it while it waited was never released.

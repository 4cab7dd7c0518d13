# The pieces that each release has added or changed, by lab. In a project that was begun under an earlier release, the
# comparison with the book leaves them out, so that it doesn't blame readers who typed the old code.
#
# List each new, changed or moved piece under the coming release. A changed line belongs to the piece that first prints it.
# A piece that is only renamed, or changes only in a comment, needs no entry. For a removed piece, list one that writes the
# same method, if that method stays.

# Release 0 stands for those that didn't record themselves in the project.
0:
  31: [settings, use-settings, create-one, validate]
  32: [append, store-batch, read, read-stops, stop, batches-from, may-send]
  33: [journal-open, write-ahead, commit-entry, intact-entries, require-next, fetch-waits, is-full]
  34: [find-coordinator, fetch, fetch-one]
  35: [expire, is-empty, right-to-commit]
  36: [peer, exchange, raft-start, decode, set-vote, majority, election-tick, start-ticks, check-timer, vote, recent-majority]
  37: [raft-makes-replication, disconnect, has-news, send-early, accept, raft-passes-answers, fits, store]
  38: [asked-at, support-since-asking, note-asking, committed-at-start, note-committed-at-start, catch-up-first, replace-entries,
       is-newer, make-room]

12:
  32: [find-offset]
  38: [written-alone, journal-knows-cluster, refuse-before-cutting, journal-alone, journal-in-cluster]

13:
  38: [written-alone, keep-written-alone]

14:
  36: [leaderless-partitions, no-leader]

25:
  33: [heap-bytes, heap-costs, append-copy, count-batches, require-room, admit, admit-changes]

26:
  33: [count-once, has-stored, find-retry, admit-retry]

27:
  31: [first-request, first-response, read-frame]
  33: [fetch-waits]

# Instructors' own workshops name slides that have been renamed, moved or removed. Each id here leads to its successor,
# or to nothing. The ids of a deck are in their former order, for a range between two of them that no longer exists.

"31":
  slide-5: 31 frames
  slide-13: 31 slide-19
"32":
  slide-5: 32 batches
  batches: 32 batches
  header: 32 header
  limits: 32 failure-may-send
  slide-11: 32 slide-21
"33":
  slide-2: 33 failure
  slide-5: 33 journal
  journal: 33 journal
  layout: 33 failure-intact-entries
  torn: 33 torn
  slide-14: 33 slide-30
"34":
  slide-5: 34 picture
  slide-10: 34 slide-19
"35":
  slide-5: 35 picture
  classes: 35 given-phases
  slide-10: 35 slide-23
"36":
  slide-5: 36 picture
  slide-9: 36 slide-23
"37":
  slide-5: 37 picture
  slide-9: 37 slide-28
"38":
  slide-2: 38 failure
  slide-5: 38 failure-is-newer
  slide-9: 38 old-entry
  slide-10: 38 old-entry-replaced
  slide-11: 38 old-entry-safe
  slide-12: 38 slide-25
guided:
  title: guided title
  setup: guided setup
  first-request: guided first-request
  given: guided given
  write-31-1:
  write-31-2: 31 task-settings-self
  answer-31-2: 31 answer-settings-self
  write-31-3: 31 task-validate
  answer-31-3: 31 answer-validate
  moment-31: 31 moment
  write-32-1: 32 task-store-batch
  answer-32-1: 32 answer-store-batch
  write-32-2: 32 task-batches-from
  answer-32-2: 32 answer-batches-from
  write-32-3: 32 task-may-send
  answer-32-3: 32 answer-may-send
  moment-32: 32 moment
  write-33-1: 33 task-commit-entry
  answer-33-1: 33 answer-commit-entry
  write-33-2: 33 task-intact-entries
  answer-33-2: 33 answer-intact-entries
  write-33-3: 33 task-original
  answer-33-3: 33 answer-original
  write-33-3b: 33 task-require-next
  answer-33-3b: 33 answer-require-next
  write-33-4: 33 task-is-enough
  answer-33-4: 33 answer-is-enough
  moment: 33 moment
  extend:
  finale: guided finale
  kafka: guided kafka

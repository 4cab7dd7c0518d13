seen: "a filter removes the readings without a container"
step: 2
file: DeadLetters.java
replace: "all.peek("
with: "all.filter((ship, reading) -> reading == null || reading.container() != null).peek("
caughtBy: DeadLettersCheck.keepsUnusableReadings
message: "filter writes no dead letter"
breaks: "Nothing is lost. Each record is either processed or kept as a dead letter."
evidence: |
  At 10:20, a reading without a container arrives. It cannot be processed, and there is no dead letter for it.
